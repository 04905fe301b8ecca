"""Where the ranks of a job run, and whether gloo can connect them."""
import ipaddress
import os
import socket
from pathlib import Path
from typing import NamedTuple

from .adapters.c10d import Team

INTERFACE_HINT = ("set GLOO_SOCKET_IFNAME to the network interface that joins the hosts, as in "
                  "GLOO_SOCKET_IFNAME=eth0, on every rank")


class Host(NamedTuple):
    """The host of one rank."""

    name: str
    network: str  # Ranks can reach each other over loopback if this is equal.
    announces_loopback: bool


def gather(team: Team) -> list[Host]:
    """Return the host of every rank. This is collective."""
    name = socket.gethostname()
    own = Host(name, _identify_network() or name, _announces_loopback(name))
    return [Host(*each) for each in team.gather_json(own)]


def count(hosts: list[Host]) -> int:
    return len({(host.name, host.network) for host in hosts})


def check_reachable(hosts: list[Host]) -> None:
    """Raise RuntimeError if a new gloo group would wait in vain for its connections."""
    if len({host.network for host in hosts}) == 1:
        return
    for rank, host in enumerate(hosts):
        if host.announces_loopback:
            raise RuntimeError(f"pcoll_torch: the other hosts cannot connect to rank {rank}, "
                               f"because its host name {host.name!r} resolves to a loopback "
                               f"address or to none; {INTERFACE_HINT}")


def _identify_network() -> str:
    try:
        boot = Path("/proc/sys/kernel/random/boot_id").read_text().strip()
        return f"{boot} {os.readlink('/proc/self/ns/net')}"
    except OSError:
        return ""


def _announces_loopback(name: str) -> bool:
    """Without an interface, gloo listens on the address of the host name, or else on loopback."""
    if os.environ.get("GLOO_SOCKET_IFNAME"):
        return False
    try:
        address = socket.getaddrinfo(name, None, type=socket.SOCK_STREAM)[0][4][0]
        return ipaddress.ip_address(str(address).partition("%")[0]).is_loopback
    except (OSError, ValueError):
        return True
