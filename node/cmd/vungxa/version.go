package main

import "fmt"

// version is the release's number, and this is the only place that has it. The build scripts read this line through
// tools/scripts/version.sh. With VERSION set, they have the linker replace it.
var version = "1.4.0"

type versionCmd struct{}

// Run prints the version.
func (versionCmd) Run(c *console) error {
	_, err := fmt.Fprintln(c.out, "vungxa", version)
	return err
}
