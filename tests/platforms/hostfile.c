/*
 * Reading host files: which host each rank gets, and the place of what is wrong.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "platforms/hostfile.h"

static char path[] = "/tmp/pcs-hostfile-XXXXXX";
static struct pcs_error error;

static void make_file(void)
{
    int fd = mkstemp(path);

    cr_assert(ge(int, fd, 0));
    close(fd);
}

static void remove_file(void)
{
    unlink(path);
}

static int read_bytes(const char *bytes, size_t n, int ranks, struct pcs_hostfile *hostfile)
{
    FILE *out = fopen(path, "w");

    cr_assert(out != NULL);
    cr_assert(eq(sz, fwrite(bytes, 1, n, out), n));
    cr_assert(eq(int, fclose(out), 0));
    return pcs_hostfile_read(path, ranks, hostfile, &error);
}

static int read_text(const char *text, int ranks, struct pcs_hostfile *hostfile)
{
    return read_bytes(text, strlen(text), ranks, hostfile);
}

/** @p hosts  "HOST/LINE " for each rank */
static void reads(const char *text, int ranks, const char *hosts)
{
    struct pcs_hostfile hostfile;
    char got[256] = "";

    cr_assert(eq(int, read_text(text, ranks, &hostfile), 0), "%s", error.text);
    for (int i = 0; i < ranks; i++)
        snprintf(got + strlen(got), sizeof got - strlen(got), "%s/%d ", hostfile.hosts[i].name,
                 hostfile.hosts[i].line);
    cr_expect(eq(str, got, (char *)hosts));
    pcs_hostfile_fini(&hostfile);
}

/** The message is PATH and then exactly this. */
static void refuses(const char *text, int ranks, const char *rest)
{
    struct pcs_hostfile hostfile;

    cr_expect(eq(int, read_text(text, ranks, &hostfile), -1), "accepted: %s", text);
    cr_expect(eq(int, strncmp(error.text, path, strlen(path)), 0), "%s", error.text);
    cr_expect(eq(str, error.text + strlen(path), (char *)rest), "for %s", text);
}

TestSuite(hostfile, .init = make_file, .fini = remove_file);

Test(hostfile, has_a_host_for_each_rank)
{
    reads("a\nb\nc\n", 3, "a/1 b/2 c/3 ");
    reads("a:2\nb\nc:0\nd.site:10", 5, "a/1 a/1 b/2 d.site/4 d.site/4 ");
    reads("\na\n\n\nb\na\n\n", 3, "a/2 b/5 a/6 ");
    reads("a:b:3\n", 2, "a:b/1 a:b/1 ");
    reads("a:99999999999999999999\nb\n", 2, "a/1 a/1 ");
}

Test(hostfile, bad_lines)
{
    static const char number[] = ":2:5: expected the number of ranks on this host";

    refuses("a\nbcd:x\n", 9, number);
    refuses("a\nbcd:\n", 9, number);
    refuses("a\nbcd:-1\n", 9, number);
    refuses("a\nbcd:+1\n", 9, number);
    refuses("a\nbcd:2x\n", 9, number);
    refuses(":2\n", 9, ":1:1: expected a host's name before the colon");
    refuses("a\nbcd:x\n", 1, number); /* behind the last rank's host, too */
    refuses("a\nb c\n", 9, ":2:3: expected HOST, HOST:RANKS or HOST slots=RANKS");
    refuses("a slots=x\n", 9, ":1:9: expected the number of ranks on this host");
    refuses("n[3-1]\n", 9, ":1:2: expected a host list such as node[01-04,07]");
    refuses("n[1,2\n", 9, ":1:2: expected a host list such as node[01-04,07]");
}

Test(hostfile, open_mpi_and_slurm)
{
    reads("# two nodes\r\nnode-0 slots=2\r\nnode-1:2 \r\n", 4,
          "node-0/2 node-0/2 node-1/3 node-1/3 ");
    reads("\xef\xbb\xbf a\tslots = 1 max_slots=4 # old\rb max-slots=2\r", 3, "a/1 b/2 b/2 ");
    reads("n[09-10,12], x*2\n", 5, "n09/1 n10/1 n12/1 x/1 x/1 ");
    reads("r[1-2]n[1-2]\n", 4, "r1n1/1 r1n2/1 r2n1/1 r2n2/1 ");
    reads("n[0-2000000000][0-2000000000] slots=2\n", 3, "n00/1 n00/1 n01/1 ");
}

Test(hostfile, too_few)
{
    refuses("", 1, ": room for 0 ranks, but 1 are needed");
    refuses("a:0\nb\n", 2, ": room for 1 rank, but 2 are needed");
}

Test(hostfile, not_a_text)
{
    struct pcs_hostfile hostfile;

    cr_expect(eq(int, read_bytes("a\nb\0c\n", 6, 2, &hostfile), -1));
    cr_expect(strstr(error.text, ": a zero byte; expected a text") != NULL, "%s", error.text);
    cr_expect(eq(int, pcs_hostfile_read("/no/such/file", 1, &hostfile, &error), -1));
    cr_expect(
        eq(str, error.text,
           "/no/such/file: cannot read: No such file or directory; expected a readable file"));
    cr_expect(eq(int, pcs_hostfile_read("/", 1, &hostfile, &error), -1));
    cr_expect(eq(str, error.text, "/: cannot read: Is a directory; expected a readable file"));
}
