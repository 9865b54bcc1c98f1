// Package roadmap holds the roadmap that the program ships: the phases, what each needs, what
// proves it and which pages it brings, and the sizes and thresholds of waves.
//
// The file explains its own keys. The program hands it to the node, where package node/roadmap
// reads it; a province replaces it by a file of the same name in its directory.
package roadmap

import _ "embed" // for the file

// File is roadmap.yaml.
//
//go:embed roadmap.yaml
var File []byte
