// Package compat checks that the program keeps the interfaces of its latest release: `make compat` runs its tests.
//
// The release is described by the text files in testdata, so the check needs neither git nor a network:
//
//	go.txt        the exported Go declarations on Linux, without bodies; compared by apidiff
//	routes.txt    the routes of the OpenAPI description, with their parameters and fields
//	keys.txt      the keys of node.json, packs, import mappings and roadmaps
//	packs.txt     the shipped collections, fields, code lists, roles and figures
//	commands.txt  the commands and flags; its test is in cmd/vungxa, where they are defined
//
// Package [outline] explains the format of all but the first. `make compat-renew` rewrites the files at a release.
//
// A type may move to an internal package if it leaves an alias: the check follows the alias, and still protects the
// type's fields and methods. A type that moves to another public package is reported as changed, even if it left an
// alias. In that case, replace its declaration in go.txt with the alias.
package compat
