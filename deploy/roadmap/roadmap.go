// Package roadmap holds the roadmap that the program ships. Package node/roadmap reads it.
package roadmap

import _ "embed" // for the file

// File is roadmap.yaml.
//
//go:embed roadmap.yaml
var File []byte
