package officestatus

import (
	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/base/trouble"
)

// TransformSchema lists the declared troubles as the kinds of needs in the API's description.
func (OfficeNeed) TransformSchema(_ huma.Registry, s *huma.Schema) *huma.Schema {
	kind := s.Properties["kind"]
	kind.Enum = []any{string(trouble.Unknown)}
	for _, t := range trouble.All {
		if t.IsNeed() {
			kind.Enum = append(kind.Enum, string(t.Code))
		}
	}
	return s
}
