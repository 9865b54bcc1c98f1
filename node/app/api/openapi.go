package api

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"
	"reflect"
	"strings"
	"sync"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/vungxa/vungxa/node/feature/route"
)

// Spec returns the OpenAPI 3.1 document of this package's routes and of the features' routes, as indented JSON. The
// output is deterministic.
func Spec(routes []route.Route) ([]byte, error) { return specOf(Config{Routes: routes}) }

func specOf(cfg Config) ([]byte, error) {
	b, err := describeRoutes(cfg).MarshalJSON()
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	if err := json.Indent(&out, b, "", "  "); err != nil {
		return nil, err
	}
	return append(out.Bytes(), '\n'), nil
}

// describeRoutes returns the OpenAPI document of the routes that a node with this configuration serves.
func describeRoutes(cfg Config) *huma.OpenAPI {
	s := newServer(cfg)
	s.described = newHumaAPI(http.NewServeMux())
	s.register()
	doc := s.described.OpenAPI()
	// Huma adds its own form of errors to the document; ours is Problem.
	delete(doc.Components.Schemas.Map(), "ErrorModel")
	delete(doc.Components.Schemas.Map(), "ErrorDetail")
	return doc
}

// describeContent sets the media types of a route's answer, if the server writes the OpenAPI document.
func (s *server) describeContent(op route.Operation, content map[string]*huma.MediaType) {
	if s.described != nil {
		item := s.described.OpenAPI().Paths[prefix+op.Path]
		byMethod := map[string]*huma.Operation{http.MethodGet: item.Get, http.MethodPost: item.Post}
		byMethod[op.Method].Responses["200"].Content = content
	}
}

func newHumaAPI(mux *http.ServeMux) huma.API {
	registry := huma.NewMapRegistry("#/components/schemas/", schemaName)
	var tags []*huma.Tag
	for _, t := range route.Tags {
		tags = append(tags, &huma.Tag{Name: string(t.Tag), Description: t.Description})
	}
	return humago.New(mux, huma.Config{
		OpenAPI: &huma.OpenAPI{
			Tags:    tags,
			OpenAPI: "3.1.0",
			Info:    &huma.Info{Title: "Vùng Xa node", Version: "0", Description: description},
			Components: &huma.Components{Schemas: registry, SecuritySchemes: map[string]*huma.SecurityScheme{
				"session": {Type: "apiKey", In: "header", Name: sessionHeader,
					Description: "The header half of a session; its cookie is needed too."},
				"setup": {Type: "apiKey", In: "header", Name: setupHeader,
					Description: "The secret of the link that the program prints while there is no office."},
				"token": {Type: "http", Scheme: "bearer",
					Description: "A program's token, from the settings or from vungxa token new."},
				"control": {Type: "http", Scheme: "bearer",
					Description: "The secret in the daemon's control.json. Refused from a browser."},
			}},
		},
		// No docs page: huma's would load scripts from elsewhere.
		Formats:                      huma.DefaultFormats,
		DefaultFormat:                "application/json",
		RejectUnknownQueryParameters: true,
		Transformers:                 []huma.Transformer{tellProblem},
	})
}

// schemaName names a type in the OpenAPI document. It drops the suffix Answer, which avoids clashes in Go: nodeAnswer
// becomes Node.
func schemaName(t reflect.Type, hint string) string {
	return packagePrefix(t) + strings.TrimSuffix(huma.DefaultSchemaNamer(t, hint), "Answer")
}

type specOutput struct {
	ContentType string `header:"Content-Type" hidden:"true"`
	Body        []byte `contentType:"application/openapi+json"`
}

func (s *server) registerSpec() {
	add := s.group(route.TagMachine, route.Everywhere)
	op := route.Open(http.MethodGet, "/openapi.json", "spec", "This document.")
	op.Hidden = true
	spec := sync.OnceValues(func() ([]byte, error) { return specOf(s.Config) })
	add(route.Raw(op, func(context.Context, route.Caller, *struct{}) (*specOutput, error) {
		b, err := spec()
		return &specOutput{"application/openapi+json", b}, err
	}))
}

// packagePrefix keeps the short names of these packages' types apart in the OpenAPI document.
func packagePrefix(t reflect.Type) string {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return map[string]string{
		"office/overview": "Overview", "office/directives": "Directives", "office/dossiers/submit": "Submit",
		"office/registers/definitions": "Register", "office/registers/definitions/proposal": "Proposal",
		"server/centre": "Centre", "server/centre/relay": "Relay",
	}[strings.TrimPrefix(t.PkgPath(), "github.com/vungxa/vungxa/node/")]
}
