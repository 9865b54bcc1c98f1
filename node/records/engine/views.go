package engine

import (
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/records/views/derived"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/records/views/search"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Aliases for the computed figures and for a view's progress.
type (
	KPIs      = figures.Answer
	ViewState = views.State
)

// openSearch opens the search index, which must exist before anything is written.
func (e *Engine) openSearch() (err error) {
	of := e.source()
	of.Read = e.readNow
	e.search, err = search.New(search.Config{
		Source: of, Field: e.fieldOf, Ticked: e.ticked, Stopped: e.rebuild.failed, ByScope: len(e.cfg.Scopes) > 1,
		Hidden:           e.hiddenFrom,
		SharedKeysChange: func(collection string) { e.Derived().Touch(derived.SharedKeys(collection)) },
	})
	if err != nil {
		return err
	}
	e.inbox.WithNumber = e.search.WithText
	e.views = []views.View{e.search}
	return e.planIndex()
}

// openViews opens the figures and the views of Config.Views, once records can be read.
func (e *Engine) openViews() (err error) {
	e.write.Lock()
	defer e.write.Unlock()
	cache, err := derived.Open(e.source(), e.search.Definition())
	if err != nil {
		return err
	}
	if e.figures, err = figures.Open(e.source()); err != nil {
		return err
	}
	e.derived.Store(cache)
	e.figures.UseCache(cache)
	e.figures.UseIndex(e.search)
	e.views = []views.View{e.figures, e.search}
	for _, open := range e.cfg.Views {
		v, err := open(e.source())
		if err != nil {
			return errors.Join(err, e.closeViews())
		}
		e.views = append(e.views, v)
	}
	return nil
}

// Derived returns the results that are kept until their records change. It is nil while the engine is being opened.
func (e *Engine) Derived() *derived.Cache { return e.derived.Load() }

// closeViews lets each view save its state. On a full disk that fails, and the view is recomputed later.
func (e *Engine) closeViews() error {
	errs := []error{unlessReadOnly(e.Derived().Close())}
	for _, v := range e.views {
		errs = append(errs, unlessReadOnly(v.Close()))
	}
	return errors.Join(errs...)
}

func (e *Engine) source() views.Source {
	return views.Source{
		Store: e.cfg.Store, Pack: e.cfg.Pack, Scopes: e.cfg.Scopes, NowMS: e.nowMS, Tell: e.announce,
		Read: func(tx *store.Tx, r *crdt.Record) (views.Record, error) {
			if err := e.step(e.rebuild.ctx, "view"); err != nil {
				return views.Record{}, err
			}
			return e.readNow(tx, r)
		},
	}
}

// Views returns the state and progress of each view.
func (e *Engine) Views() (all []ViewState, err error) {
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		at, err := views.Position(tx)
		if err != nil {
			return err
		}
		for _, v := range e.views {
			s, err := v.State(tx)
			if err != nil {
				return err
			}
			s.Position, s.Store = min(s.Position, at), at // it may have gone on since the transaction began
			all = append(all, s)
		}
		return nil
	})
	return all, err
}

// renew starts recomputing the views, such as the figures, from the current records. The caller holds e.write.
func (e *Engine) renew() {
	e.Derived().Clear()
	for _, v := range e.views {
		v.Renew()
	}
}

// renewMended recomputes the views that skipped damaged records. The caller holds e.write.
func (e *Engine) renewMended() error {
	states, err := e.Views()
	for i, s := range states {
		if s.Ready && s.Unread > 0 {
			e.views[i].Renew()
		}
	}
	return err
}

// KPIs returns the figures for a month; the zero month is the current one.
func (e *Engine) KPIs(month kpi.Month) (KPIs, error) { return e.Figures().Answer(month) }

// Figures returns the view that computes the figures. It starts a recount if the clock was set back.
func (e *Engine) Figures() *figures.Figures {
	e.write.Lock()
	if e.figures.Ahead() {
		e.figures.Renew()
	}
	e.write.Unlock()
	return e.figures
}
