package setup

import (
	"context"
	"net/http"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/route"
)

type setupProvince struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

type foundProvinceInput struct{ Body ProvinceFounding }

type safeDocumentInput struct {
	Body struct {
		Province string `json:"province" maxLength:"16" doc:"Its national code, or that with /party or /front."`
	}
}

func provinceRoutes(f *FirstStart) []route.Route {
	op := route.Setup(http.MethodPost, "/setup/province", "found-province",
		"Found a province's server on this machine.")
	op.MaxBodyBytes = route.MaxPublicBytes
	return route.Group(route.TagJoining, route.Everywhere,
		route.New(route.Setup(http.MethodGet, "/setup/provinces", "setup-provinces",
			"The provinces of the national list."),
			func(context.Context, route.Caller, *struct{}) (jsontype.List[setupProvince], error) {
				out := jsontype.List[setupProvince]{}
				for c := range places.All() {
					if n := len(out); n == 0 || out[n-1].Code != c.Province.Code {
						out = append(out, setupProvince(c.Province))
					}
				}
				return out, nil
			}),
		route.New(route.Setup(http.MethodPost, "/setup/safe-document", "safe-document",
			"The document to print before a province's server is founded. Its secrets stay the same until then."),
			func(_ context.Context, _ route.Caller, in *safeDocumentInput) (SafeDocument, error) {
				if f.SafeDocument == nil {
					return SafeDocument{}, node.Errorf(node.NotFound,
						"Chương trình này không in tài liệu cất két.",
						"this program prints no document for the safe")
				}
				return f.SafeDocument(in.Body.Province)
			}),
		route.New(op, func(ctx context.Context, _ route.Caller, in *foundProvinceInput) (foundedAnswer, error) {
			officer, err := f.FoundProvince(ctx, in.Body)
			return foundedAnswer{officer}, err
		}),
	)
}
