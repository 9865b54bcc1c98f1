// Package roadmap embeds the built-in rollout roadmap. It lists the phases, each with its prerequisites, its checks and
// the pages that it enables, and the sizes and thresholds of waves.
//
// The file documents its own keys. The program passes it to the node, where package node/server/roadmap parses it. A
// province can override it with a file of the same name in its data directory.
package roadmap

import _ "embed" // for the file

// File is roadmap.yaml.
//
//go:embed roadmap.yaml
var File []byte

// Organisations is organisations.yaml, the roadmap of the Party and of the Front.
//
//go:embed organisations.yaml
var Organisations []byte
