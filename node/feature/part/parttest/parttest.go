// Package parttest runs the jobs of a part in tests, with requests that go through JSON as those of the command line
// do. It is apart from package testkit so that the packages that a part is built from can use that kit too:
//
//	tokens, err := parttest.Run[TokenList](t, service.Part(), "tokens", TokenRequest{})
package parttest

import (
	"context"
	"encoding/json"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/feature/part"
)

// Run sends a request to one of a part's jobs as the command line does, and returns the result.
func Run[Result any](t testing.TB, p part.Part, job string, request any) (Result, error) {
	return RunWith[Result](t.Context(), t, p, job, request)
}

// RunWith is like [Run], with a context that may name the command's operator.
func RunWith[Result any](
	ctx context.Context, t testing.TB, p part.Part, job string, request any,
) (result Result, err error) {
	body, err := json.Marshal(request)
	if err != nil {
		t.Fatal(err)
	}
	i := slices.IndexFunc(p.Jobs, func(j part.Job) bool { return j.Name == job })
	if i < 0 {
		t.Fatalf("the part %s has no job %q", p.Name, job)
	}
	answer, err := p.Jobs[i].Run(ctx, body, nil)
	result, _ = answer.(Result) // A refused job has no result.
	return result, err
}
