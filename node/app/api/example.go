package api

import (
	"fmt"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/feature/route"
)

// samplesKey is the extension from which Redoc, Scalar and the page show an operation's examples.
const samplesKey = "x-codeSamples"

type codeSample struct {
	Lang   string `json:"lang"`
	Source string `json:"source"`
}

// describeExample adds an operation's example, if it has one, as a command for a POSIX shell.
func describeExample(op *huma.Operation, example route.Example) {
	if example.Target == "" {
		return
	}
	lines := []string{
		fmt.Sprintf(`curl -X %s "$API%s"`, op.Method, example.Target), `-H "Authorization: Bearer $TOKEN"`,
	}
	switch {
	case strings.HasPrefix(example.Body, "@"):
		lines = append(lines, "-H 'Content-Type: application/octet-stream' --data-binary "+example.Body)
	case example.Body != "":
		body := strings.ReplaceAll(example.Body, "$VERSION", `'"$VERSION"'`) // The shell fills in nothing within '...'.
		lines = append(lines, "-H 'Content-Type: application/json'", "-d '"+body+"'")
	}
	op.Extensions[samplesKey] = []codeSample{{Lang: "Shell", Source: strings.Join(lines, " \\\n  ")}}
}
