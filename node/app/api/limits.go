package api

import (
	"context"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/office/registers/saving"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file applies what an administrator has withheld from an officer or a token: the separate rights, and the
// dossiers outside an officer's fields of work.

var withheldErrors = map[schema.Right]error{
	schema.Export:     withheldError("xuất dữ liệu", "export data"),
	schema.Delete:     withheldError("xóa hoặc khôi phục hồ sơ", "delete or restore records"),
	schema.SeeDeleted: withheldError("xem hồ sơ đã xóa", "see deleted records"),
	schema.ChangeFee:  withheldError("sửa hoặc miễn phí, lệ phí", "change or waive a fee"),

	schema.SeeResidents: node.Errorf(node.Forbidden,
		"Bạn chưa có quyền xem hộ dân. Người quản trị cấp quyền này trong Cài đặt, Cán bộ.",
		"you have no right to see households; the administrator gives it in Settings, Officers"),
}

func withheldError(vi, en string) error {
	return node.Errorf(node.Forbidden, "Bạn không có quyền %[1]s. Hãy hỏi người quản trị.",
		"you have no right to %[2]s; ask the administrator", vi, en)
}

type limitsKey struct{}

// limitsOf returns the caller's limits that withLimits put in the context. The command line has none.
func limitsOf(ctx context.Context) visible.Limits {
	limits, _ := ctx.Value(limitsKey{}).(visible.Limits)
	return limits
}

// withLimits adds the caller's limits to a request, and refuses an operation that needs a withheld right.
func (s *server) withLimits(ctx huma.Context, also []schema.Right, c *schema.Collection) (huma.Context, error) {
	limits, err := s.findLimits(ctx.Context())
	if err != nil {
		return nil, err
	}
	if !slices.Contains(s.rightsOf(ctx.Context()), schema.SeeResidents) {
		limits.Withheld = append(slices.Clone(limits.Withheld), schema.SeeResidents)
	}
	ctx = huma.WithValue(ctx, limitsKey{}, limits)
	for _, right := range also {
		if err := need(ctx.Context(), right, c); err != nil {
			return nil, err
		}
	}
	return ctx, nil
}

func (s *server) findLimits(ctx context.Context) (visible.Limits, error) {
	if program := programOf(ctx); program != nil {
		return visible.Limits{Withheld: program.Withheld}, nil
	}
	if s.Office == nil {
		return visible.Limits{}, nil
	}
	officer, err := s.Office.Find(sessionOf(ctx).Officer.ID)
	limits := visible.Limits{Withheld: officer.Withheld}
	if err == nil && officer.FieldsOnly {
		limits.Fields, err = s.limitTo(officer.Fields)
	}
	return limits, err
}

// limitTo returns the filter that limits an officer to the dossiers of some fields of work, and of their procedures.
// Each field is an item of the code list, or the name by which procedures give their field.
func (s *server) limitTo(fields []string) (*schema.Limit, error) {
	names := map[string]bool{}
	for _, field := range fields {
		names[fold.Text(field)] = true
		if item, listed := s.Pack().CodeLists[workspace.FieldsOfWork].Item(field); listed {
			names[fold.Text(item.Label.VI)] = true
		}
	}
	byField, err := s.desk().ProceduresByField()
	var procedures []string
	for name, codes := range byField {
		if names[fold.Text(name)] {
			procedures = append(procedures, codes...)
		}
	}
	return schema.NewLimit(fields, procedures), err
}

// need refuses a caller from whom a right is withheld, and tells the access log why. c may be nil. The settings are
// governed by the right to manage, so only exporting them can be withheld.
func need(ctx context.Context, right schema.Right, c *schema.Collection) error {
	inSettings := c != nil && c.Place == schema.PlaceSettings
	if !slices.Contains(limitsOf(ctx).Withheld, right) || inSettings && right != schema.Export {
		return nil
	}
	trailOf(ctx).refused(string(right))
	return withheldErrors[right]
}

// feeGuard returns the check that refuses saves which change a fee, or nil if the caller may change fees.
func (s *server) feeGuard(ctx context.Context) *saving.FeeGuard {
	if !slices.Contains(limitsOf(ctx).Withheld, schema.ChangeFee) {
		return nil
	}
	refuse := func(c *schema.Collection) error { return need(ctx, schema.ChangeFee, c) }
	return &saving.FeeGuard{Desk: s.desk(), Unfiltered: s.Unfiltered, Refuse: refuse}
}

// mayStep reports whether the officer may take workflow steps on this node.
func (s *server) mayStep(ctx context.Context) bool {
	return !s.Node.BasicInfo().ReadOnly && slices.Contains(s.rightsOf(ctx), schema.Write)
}
