package hamletforms

import (
	"context"
	"errors"
	"io"
	"slices"

	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
)

type formInput struct {
	ID string `path:"id" maxLength:"64"`
}

type formBodyInput[Body any] struct {
	ID   string `path:"id" maxLength:"64"`
	Body Body
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	return slices.Concat(s.formRoutes(), s.slipRoutes())
}

func (s *Service) formRoutes() []route.Route {
	const one = "/hamlet-forms/{id}"
	together := route.Post("/hamlet-forms/entries", schema.Write, "enter-hamlet-forms",
		"Enter forms as they are proposed. One that needs a look is refused, and the others are saved.")
	together.Slow = true
	return route.Group(route.TagWork, route.Office,
		route.New(route.Get("/hamlet-forms", route.Anyone, "count-hamlet-forms",
			"How many forms from hamlets wait for the officer, and which requests to them. It names nobody."), s.count),
		route.New(route.Post("/hamlet-forms/search", schema.Read, "search-hamlet-forms",
			"The forms from hamlets that the officer may see, dangers and casualties first."), s.search),
		route.New(route.Get(one, schema.Read, "hamlet-form",
			"A hamlet's form with its answers and photos, and the values that are proposed for its record.").
			With(route.Policy{Access: access.Open}), s.read),
		route.Raw(route.Get(one+"/photos/{hash}", schema.Read, "hamlet-form-photo", "A photo of a hamlet's form.").
			With(route.Policy{Access: access.Download}), s.photo),
		route.New(route.Post(one+"/entry", schema.Write, "enter-hamlet-form",
			"Enter a form that the officer has read, as a new record or into an existing one."), s.enterOne),
		route.New(together, s.enterAll),
		route.New(route.Post(one+"/return", schema.Write, "return-hamlet-form",
			"Return a form to its hamlet with a fixed reason."), s.giveBack),
		route.New(route.Post(one+"/reopening", schema.Write, "reopen-hamlet-form",
			"Make a form wait again: take back its return, or its entry once the record made from it is deleted."),
			s.reopen),
		route.New(route.Post("/hamlet-forms/erasure", schema.Manage, "erase-hamlet-forms",
			"Erase the names, answers and photos of entered and returned forms for good. The records stay."),
			s.eraseSettled),
	)
}

type photoInput struct {
	ID   string `path:"id" maxLength:"64"`
	Hash string `path:"hash" maxLength:"64"`
}

type photoOutput struct {
	Type   string `header:"Content-Type"`
	Policy string `header:"Content-Security-Policy"`
	Body   []byte
}

// photo serves whatever a phone has sent as a JPEG that belongs to no origin.
func (s *Service) photo(ctx context.Context, caller route.Caller, in *photoInput) (*photoOutput, error) {
	v, err := s.visit(ctx, caller)
	if err != nil {
		return nil, err
	}
	f, err := v.openToShow(in.ID)
	if err != nil {
		return nil, err
	}
	here, _, err := v.photosOf(f)
	i := slices.IndexFunc(here, func(h attach.Hash) bool { return h.String() == in.Hash })
	if err != nil || i < 0 {
		return nil, orNoForm(err)
	}
	file, err := s.Photos.Open(here[i])
	if err != nil {
		return nil, err
	}
	content, err := io.ReadAll(file)
	return &photoOutput{"image/jpeg", "default-src 'none'; sandbox", content}, errors.Join(err, file.Close())
}
