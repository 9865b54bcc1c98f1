package templates

import (
	"context"
	"net/http"

	"github.com/vungxa/vungxa/node/base/formats/docx"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Service makes Word files, and keeps templates. It reads citizens' records only through a caller.
type Service struct {
	part.Env
	// Office returns the letterhead from the settings: name, above, place, address, phone, signer and position.
	Office   func() (map[string]string, error)
	Province *Province // nil in an office
	// Unsaved returns values that a record's paper shows although the record doesn't keep them. It may be nil.
	Unsaved func(context.Context, route.Caller, *engine.View) (map[string]any, error)
}

// Part returns what the feature adds to a node.
func (s *Service) Part() part.Part {
	return part.Part{Name: "templates", Findings: []findings.Rule{s.differingFiles}}
}

// Package api takes the parameters c and id for the records that a request reads, so only fileRoutes use those names.
type (
	recordFileInput struct {
		C    string `path:"c" maxLength:"48"`
		ID   string `path:"id" maxLength:"64"`
		Body WordRequest
	}
	fileInput struct {
		C    string `path:"c" maxLength:"48"`
		Body WordRequest
	}
	templateInput struct {
		Register string `path:"register" maxLength:"48"`
		Template string `path:"template" maxLength:"64"`
	}
	registerInput struct {
		Register string `path:"register" maxLength:"48"`
	}
	trialInput struct {
		Register string `path:"register" maxLength:"48"`
		Body     WordTrial
	}
	uploadInput struct{ Body WordUpload }
	removeInput struct {
		Template string `path:"template" maxLength:"64"`
	}
	sendInput struct {
		Template string `path:"template" maxLength:"64"`
		Body     WordRecipients
	}
)

// WordRecipients are the communes that a template is sent to.
type WordRecipients struct {
	Communes []string `json:"communes,omitempty" maxItems:"4000" nullable:"false" doc:"Absent: all, joined or not."`
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	return route.Group(route.TagDocuments, route.Office|route.Servers, append(fileRoutes(s), templateRoutes(s)...)...)
}

// fileRoutes make files. Package api logs those that aren't previews as exports, by their ids.
func fileRoutes(s *Service) []route.Route {
	post := func(path, id, summary string) route.Operation {
		return route.Operation{
			Method: http.MethodPost, Path: "/collections/{c}" + path, Right: schema.Read, ID: id, Summary: summary,
		}
	}
	ofRecord := func(preview bool) func(context.Context, route.Caller, *recordFileInput) (WordFile, error) {
		return func(ctx context.Context, caller route.Caller, in *recordFileInput) (WordFile, error) {
			return s.make(ctx, caller, fileOrder{in.Body, in.C, in.ID, preview})
		}
	}
	ofOthers := func(preview bool) func(context.Context, route.Caller, *fileInput) (WordFile, error) {
		return func(ctx context.Context, caller route.Caller, in *fileInput) (WordFile, error) {
			return s.make(ctx, caller, fileOrder{in.Body, in.C, "", preview})
		}
	}
	return []route.Route{
		route.New(post("/records/{id}/word", "word-record", "A record as a Word file. It counts as an export.").
			With(route.Policy{Access: access.Export}),
			ofRecord(false)),
		route.New(post("/records/{id}/word/preview", "word-record-preview", "That file with its values highlighted."),
			ofRecord(true)),
		route.New(post("/word", "word-list", "A list, or unsaved values, as a Word file. It counts as an export.").
			With(route.Policy{Access: access.Export}),
			ofOthers(false)),
		route.New(post("/word/preview", "word-list-preview",
			"The beginning of that file, with its values highlighted."),
			ofOthers(true)),
	}
}

func templateRoutes(s *Service) []route.Route {
	op := func(method, path string, right schema.Right, id, summary string) route.Operation {
		return route.Operation{Method: method, Path: "/word" + path, Right: right, ID: id, Summary: summary}
	}
	const anyone, register = route.Anyone, "/registers/{register}"
	return []route.Route{
		route.New(op(http.MethodGet, register+"/templates", anyone, "word-offered", "A register's templates."),
			func(_ context.Context, _ route.Caller, in *registerInput) ([]WordTemplate, error) {
				c, err := s.register(in.Register)
				if err != nil {
					return nil, err
				}
				return s.offered(c)
			}),
		route.New(op(http.MethodGet, register+"/templates/{template}", anyone, "word-template", "A template's file."),
			func(ctx context.Context, _ route.Caller, in *templateInput) (WordFile, error) {
				return s.Download(ctx, in.Register, in.Template)
			}),
		route.New(op(http.MethodGet, register+"/placeholders", anyone, "word-placeholders", "Its placeholders."),
			func(_ context.Context, _ route.Caller, in *registerInput) ([]WordPlaceholder, error) {
				return s.Placeholders(in.Register)
			}),
		route.New(op(http.MethodPost, register+"/try", anyone, "word-try",
			"Check a template, and fill it with labels.").WithFile(docx.MaxBytes),
			func(ctx context.Context, caller route.Caller, in *trialInput) (WordTried, error) {
				return s.Try(ctx, caller, in.Register, in.Body)
			}),
		route.New(op(http.MethodGet, "/templates", anyone, "word-uploaded",
			"The uploaded templates, and who has them."),
			func(ctx context.Context, _ route.Caller, _ *struct{}) ([]WordUploaded, error) { return s.Uploaded(ctx) }),
		route.New(op(http.MethodPost, "/templates", schema.Manage, "word-save",
			"Add a template, or replace its file.").WithFile(docx.MaxBytes),
			func(ctx context.Context, caller route.Caller, in *uploadInput) (WordTemplate, error) {
				return s.Save(ctx, caller, in.Body)
			}),
		route.New(op(http.MethodDelete, "/templates/{template}", schema.Manage, "word-remove",
			"Remove a template. A province's is withdrawn from its communes."),
			func(ctx context.Context, caller route.Caller, in *removeInput) (WordTemplate, error) {
				return s.Remove(ctx, caller, in.Template)
			}),
		route.New(op(http.MethodPost, "/templates/{template}/send", schema.Manage, "word-send",
			"Send a province's template to communes."),
			func(ctx context.Context, caller route.Caller, in *sendInput) (WordSent, error) {
				return s.Send(ctx, caller, in.Template, in.Body.Communes)
			}),
	}
}
