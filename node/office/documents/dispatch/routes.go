package dispatch

import (
	"context"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// maxIssueBytes bounds all files of a document together.
const maxIssueBytes = 24 << 20

var errNoDocument = node.Errorf(node.NotFound, "Không có văn bản này.", "there is no such document")

type documentInput struct {
	ID string `path:"id" maxLength:"64"`
}

type sendInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body DispatchRequest
}

type erasureInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body ProvinceErasure
}

// ProvinceDocumentSent names the record of a province's document in the collection province_documents.
type ProvinceDocumentSent struct {
	ID string `json:"id"`
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	issue := route.Post("/province/documents", schema.Write, "send-province-document",
		"Put a document into the incoming registers of communes. Repeating it reaches only those that lack it.")
	issue.MaxFileBytes, issue.Slow = maxIssueBytes, true
	return route.Group(route.TagDocuments, route.Office|route.Province,
		route.New(route.Get("/dispatch/outgoing/{id}", schema.Read, "dispatch-status",
			"Where an outgoing document was sent, and what has become of it there."), s.getStatus),
		route.New(route.Post("/dispatch/outgoing/{id}", schema.Write, "dispatch",
			"Send an issued document to other communes of the province, or as a reply to the province."), s.postDispatch),
		route.New(route.Get("/dispatch/incoming", schema.Read, "dispatch-arrivals",
			"The documents from other offices that wait to be registered."),
			func(ctx context.Context, caller route.Caller, _ *struct{}) (DispatchArrivals, error) {
				return s.Arrivals(ctx, caller)
			}),
		route.New(route.Get("/dispatch/incoming/{id}", schema.Read, "dispatch-origin",
			"Which office has sent an incoming document."),
			func(ctx context.Context, caller route.Caller, in *documentInput) (DispatchOrigin, error) {
				return s.Origin(ctx, caller, idIn(in.ID))
			}),
		route.New(issue, s.postIssue),
		route.New(route.Get("/province/documents/{id}", schema.Read, "province-document-status",
			"What has become of a province's document at each commune, with their replies."), s.getIssueStatus),
		route.New(route.Delete("/province/documents/{id}", schema.Write, "withdraw-province-document",
			"Tell the communes that a province's document is withdrawn. Their records stay."), s.deleteIssue),
		route.New(route.Post("/province/documents/{id}/erasure", schema.Manage, "erase-province-document",
			"Erase the subject and files of a province's document for good, and tell the communes."), s.postErasure),
	)
}

func (s *Service) getStatus(ctx context.Context, caller route.Caller, in *documentInput) (DispatchStatus, error) {
	return s.Status(ctx, caller, idIn(in.ID))
}

func (s *Service) postDispatch(ctx context.Context, caller route.Caller, in *sendInput) (DispatchStatus, error) {
	if err := s.Send(ctx, caller, idIn(in.ID), in.Body); err != nil {
		return DispatchStatus{}, err
	}
	return s.Status(ctx, caller, idIn(in.ID))
}

func (s *Service) postIssue(
	ctx context.Context, caller route.Caller, in *struct{ Body ProvinceDocument },
) (ProvinceDocumentSent, error) {
	id, err := s.Issue(ctx, caller, in.Body)
	return ProvinceDocumentSent{id.String()}, err
}

func (s *Service) getIssueStatus(ctx context.Context, caller route.Caller, in *documentInput) (DispatchStatus, error) {
	return s.IssueStatus(ctx, caller, idIn(in.ID))
}

func (s *Service) deleteIssue(ctx context.Context, caller route.Caller, in *documentInput) (DispatchStatus, error) {
	if err := s.Withdraw(ctx, caller, idIn(in.ID)); err != nil {
		return DispatchStatus{}, err
	}
	return s.IssueStatus(ctx, caller, idIn(in.ID))
}

func (s *Service) postErasure(ctx context.Context, caller route.Caller, in *erasureInput) (DispatchStatus, error) {
	if err := s.Erase(ctx, caller, idIn(in.ID), in.Body); err != nil {
		return DispatchStatus{}, err
	}
	return s.IssueStatus(ctx, caller, idIn(in.ID))
}
