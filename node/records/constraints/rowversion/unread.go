package rowversion

import (
	"strings"

	"github.com/vungxa/vungxa/node"
)

// This file names what an export adds for people to read, and an import passes over.

// Mask stands in a book for each hidden value of a restricted record.
const Mask = "•••"

// Restricted stands for that record's title.
var Restricted = node.Text{VI: "Hạn chế người xem", EN: "Restricted"}

var reference = node.Text{VI: "Để tra cứu: ", EN: "For reference: "}

// Reference returns the heading of a column that isn't imported.
func Reference(name node.Text) node.Text {
	return node.Text{VI: reference.VI + name.VI, EN: reference.EN + name.EN}
}

// IsReference reports whether [Reference] has made a heading.
func IsReference(heading string) bool {
	return strings.HasPrefix(heading, reference.VI) || strings.HasPrefix(heading, reference.EN)
}
