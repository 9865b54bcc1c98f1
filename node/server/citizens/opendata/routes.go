package opendata

import (
	"context"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// PublishRequest publishes what a preview showed.
type PublishRequest struct {
	Choice PublicationChoice `json:"choice"`
	Digest string            `json:"digest" maxLength:"64" doc:"The preview's."`
}

type fileInput struct {
	Digest string `path:"digest" maxLength:"64"`
	Name   string `query:"name" maxLength:"64" doc:"Absent: the whole ZIP file."`
}

type idInput struct {
	ID string `path:"id" maxLength:"64"`
}

// Routes returns a province's routes.
func (p *Publisher) Routes() []route.Route {
	return route.Group(route.TagPublic, route.Province,
		route.New(route.Get("/open-data", schema.Manage, "open-data",
			"What a province can publish as open data, and what it has published."),
			func(context.Context, route.Caller, *struct{}) (OpenData, error) { return p.Status() }),
		route.New(route.Post("/open-data/preview", schema.Manage, "preview-open-data",
			"Build a publication without publishing it."),
			func(ctx context.Context, _ route.Caller, in *struct{ Body PublicationChoice }) (PublicationPreview, error) {
				return p.Preview(ctx, in.Body)
			}),
		route.New(route.Get("/open-data/files/{digest}", schema.Manage, "open-data-file",
			"The ZIP file of a preview or a publication, or one file from it."),
			func(ctx context.Context, _ route.Caller, in *fileInput) (PublicationFile, error) {
				return p.File(ctx, in.Digest, in.Name)
			}),
		route.New(route.Post("/open-data/publications", schema.Manage, "publish-open-data",
			"Publish what a preview showed. It is refused if the bytes would now be different."),
			func(ctx context.Context, caller route.Caller, in *struct{ Body PublishRequest }) (OpenData, error) {
				return p.Publish(ctx, caller.Officer.Name, in.Body.Choice, in.Body.Digest)
			}),
		route.New(route.Delete("/open-data/publications/{id}", schema.Manage, "withdraw-open-data",
			"Withdraw the current publication."),
			func(ctx context.Context, caller route.Caller, in *idInput) (OpenData, error) {
				return p.Withdraw(ctx, caller.Officer.Name, in.ID)
			}),
	)
}

// Routes returns an office's routes.
func (p *Posters) Routes() []route.Route {
	return route.Group(route.TagPublic, route.Office,
		route.New(route.Get("/posters", schema.Figures, "posters",
			"The figures and procedures that an office is offered for its notice board."),
			func(context.Context, route.Caller, *struct{}) (PosterOffer, error) { return p.Offer() }),
		route.New(route.Post("/posters/figures", schema.Figures, "figures-poster",
			"An office's own figures for its notice board, without small counts."),
			func(ctx context.Context, _ route.Caller, in *struct{ Body FigureChoice }) (FiguresPoster, error) {
				return p.Figures(ctx, in.Body)
			}),
		route.New(route.Get("/posters/procedures/{id}", schema.Figures, "posted-procedure",
			"A procedure's term and fee, in words for the notice board."),
			func(_ context.Context, _ route.Caller, in *idInput) (PostedProcedure, error) {
				return p.Procedure(in.ID)
			}),
	)
}
