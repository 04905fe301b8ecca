"""One module per framework. Only these modules may use a framework's private names."""
