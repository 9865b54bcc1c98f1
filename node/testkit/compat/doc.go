// Package compat checks that the program keeps the promises of its latest release: `make compat` runs its tests.
//
// The release is described by the text files in testdata, so the check needs neither git nor a network:
//
//	routes.txt    the promised routes, with all their parameters and fields
//	keys.txt      the keys of node.json, packs, import mappings and roadmaps
//	packs.txt     the shipped collections, fields, code lists, roles and figures
//	commands.txt  the commands and flags; its test is in cmd/vungxa, where they are defined
//
// Package [outline] explains their format. `make compat-renew` rewrites them at a release.
//
// A route of the OpenAPI description is promised from the first release in which one of these holds:
//
//   - A page in docs, or the changelog, names it with its method or with its prefix, as in `GET /schema` and
//     `/api/v0/session`.
//   - A string in the Go code begins with its address, from api/v0 on. That is how commands and a box's start-up
//     program call a node, which may be of a later release.
//
// Only the page calls the other routes. Each node serves its own page, so they are free to change.
// The jobs that commands send, and /metrics, aren't in the description, and so aren't checked here.
package compat
