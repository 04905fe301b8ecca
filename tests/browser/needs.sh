# Sourced by the tests in a browser: Debian's Chromium, driven by Debian's Selenium.
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
if ! command -v chromedriver > out || ! /usr/bin/python3 -c 'import selenium' 2> err; then
    echo "chromedriver or python3-selenium is missing"
    exit 77
fi
