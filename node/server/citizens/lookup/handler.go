package lookup

import (
	"errors"
	"html/template"
	"log/slog"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/server/citizens"
)

// maxTyped bounds what is read of a typed code. A pasted link fits.
const maxTyped = 120

// Site is what the public page is made of.
type Site struct {
	Find     Find
	Province string        // its name
	Links    func() []Link // to the other parts of the public side; it may be nil
	Now      func() time.Time
	Log      *slog.Logger
	Practice bool // the page says that its data aren't real
}

// Link leads from the front page to another part of the public side.
type Link struct {
	Title   node.Text
	Address node.Text // relative
}

// Mount returns the front page of the public side.
func Mount(site Site) citizens.Mount {
	return citizens.Mount{Path: "/", Handler: &handler{Site: site, limiter: newLimiter(site.Now)}}
}

type handler struct {
	Site
	limiter *limiter
	failing atomic.Bool // so that a lasting failure is logged once, and not for each visitor
}

func (h *handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	typed := strings.TrimSpace(r.URL.Query().Get(slipcode.Parameter))
	v := view{Language: citizens.LanguageOf(r), Typed: strings.ToValidUTF8(typed[:min(len(typed), maxTyped)], "")}
	status := http.StatusOK
	if typed != "" {
		status = h.lookUp(r, &v)
	} else if h.Links != nil {
		v.Links = h.Links()
	}
	var body strings.Builder
	if err := pageTemplate().Execute(&body, v); err != nil {
		h.Log.Error("the look-up page can't be made", "error", err)
		w.WriteHeader(http.StatusInternalServerError)
		return
	}
	if status == http.StatusTooManyRequests {
		w.Header().Set("Retry-After", "60")
	}
	page := citizens.Page{
		Language: v.Language, Title: v.T("Tra cứu hồ sơ", "Look up a dossier"), Subtitle: h.Province,
		Body: template.HTML(body.String()), Translation: translationOf(v), NoIndex: typed != "", Practice: h.Practice,
	}
	if v.Answer != nil {
		page.Subtitle = v.Answer.Office.Name
	}
	page.Serve(w, status)
}

// lookUp fills in the answer or the reason why there is none, and returns the HTTP status.
func (h *handler) lookUp(r *http.Request, v *view) int {
	code, err := slipcode.Parse(v.Typed)
	if err != nil { // This costs no turn, since it reads nothing and tells nothing.
		v.Notice = mistyped
		if errors.Is(err, slipcode.ErrLength) {
			v.Notice = wrongLength
		}
		return http.StatusBadRequest
	}
	v.Typed = code.String()
	found, admitted := h.limiter.admit(r.Context(), citizens.ClientOf(r))
	if !admitted {
		v.Notice = busy
		return http.StatusTooManyRequests
	}
	v.Answer, err = h.Find(r.Context(), code)
	if wasFailing := h.failing.Swap(err != nil); err != nil && !wasFailing {
		h.Log.Warn("a citizen's look-up failed", "error", err)
	}
	switch {
	case err != nil:
		v.Notice = failed
		return http.StatusServiceUnavailable
	case v.Answer == nil:
		v.Notice = unknown // Some phones replace a page with the status 404 by one of their own.
	default:
		found()
	}
	return http.StatusOK
}

// translationOf returns the address of the same page in the other language.
func translationOf(v view) string {
	query := url.Values{}
	if v.Typed != "" {
		query.Set(slipcode.Parameter, v.Typed)
	}
	if v.Language != citizens.English {
		query.Set("lang", string(citizens.English))
	}
	return "?" + query.Encode()
}
