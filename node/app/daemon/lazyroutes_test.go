//go:build integration

package daemon

import (
	"encoding/json"
	"net/http"
	"path"
	"reflect"
	"regexp"
	"testing"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/vungxa/vungxa/node/testkit"
)

// A node prepares each route alone, so no request may be validated with a schema that only another route registers.
func TestEachRouteHasTheSchemasOfItsRequest(t *testing.T) {
	t.Parallel()
	reference := regexp.MustCompile(`#/components/schemas/[^"]+`)
	name := func(of reflect.Type, hint string) string {
		for of.Kind() == reflect.Pointer {
			of = of.Elem()
		}
		return path.Base(of.PkgPath()) + huma.DefaultSchemaNamer(of, hint)
	}
	for _, r := range new(Daemon).partList().Describe() {
		schemas, seen := huma.NewMapRegistry("#/components/schemas/", name), map[string]bool{}
		var follow func(any)
		follow = func(from any) {
			for _, ref := range reference.FindAllString(string(testkit.Must(json.Marshal(from))), -1) {
				if schema := schemas.SchemaFromRef(ref); schema == nil {
					t.Errorf("the route %s lacks %s", r.ID, ref)
				} else if !seen[ref] {
					seen[ref] = true
					follow(schema)
				}
			}
		}
		doc := &huma.OpenAPI{Components: &huma.Components{Schemas: schemas}}
		api := humago.New(http.NewServeMux(), huma.Config{OpenAPI: doc})
		r.Register(api, huma.Operation{Method: http.MethodPost, Path: r.Path, OperationID: r.ID}, nil)
		follow(doc.Paths[r.Path].Post.RequestBody)
		follow(doc.Paths[r.Path].Post.Parameters)
	}
}
