package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/testkit/loadgen"
)

const (
	search    = "/collections/dossiers/search"
	overview  = "/overview/sets/operations"
	roadmap   = "/province/progress"
	byCommune = "/overview/communes?figures=all.received,all.open,all.overdue,all.on_time"

	repeats = 9 // of each request, after the first
)

// page asks a server what its administrator's browser would.
type page struct {
	client       http.Client
	base, secret string
	pid          int
}

func signIn(ctx context.Context, s *loadgen.Server) (*page, error) {
	link, err := url.Parse(s.SignIn)
	if err != nil {
		return nil, err
	}
	p := &page{base: "http://" + link.Host + "/api/v0", pid: s.PID()}
	if p.client.Jar, err = cookiejar.New(nil); err != nil {
		return nil, err
	}
	var session struct{ Secret string }
	err = p.ask(ctx, "/session", fmt.Sprintf(`{"code": %q}`, strings.TrimPrefix(link.Fragment, "code=")), &session)
	p.secret = session.Secret
	return p, err
}

// ask posts a body, or gets the path if the body is empty.
func (p *page) ask(ctx context.Context, path, body string, answer any) error {
	method := http.MethodPost
	if body == "" {
		method = http.MethodGet
	}
	request, err := http.NewRequestWithContext(ctx, method, p.base+path, strings.NewReader(body))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("X-Vungxa-Session", p.secret)
	response, err := p.client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close() // It was only read.
	b, err := io.ReadAll(response.Body)
	if err != nil {
		return err
	}
	if response.StatusCode >= http.StatusMultipleChoices {
		return fmt.Errorf("%s: %s: %s", path, response.Status, b)
	}
	if response.StatusCode == http.StatusNoContent {
		return nil
	}
	return json.Unmarshal(b, answer)
}

func (p *page) awaitFigures(ctx context.Context) error {
	for {
		var figures struct{ State string }
		if err := p.ask(ctx, "/kpis", "", &figures); err != nil || figures.State == "ready" {
			return err
		}
		time.Sleep(100 * time.Millisecond)
	}
}

// received returns how many dossiers the figures count.
func (p *page) received(ctx context.Context) (int, error) {
	var figure struct {
		Card struct{ Now struct{ Value float64 } }
	}
	err := p.ask(ctx, fmt.Sprint("/figures/dossiers.received?period=2020..", time.Now().Year()+1), "", &figure)
	return int(figure.Card.Now.Value), err
}

// request is one row of the results. Several paths are separated by spaces, and their costs add up.
type request struct{ row, paths, body string }

// measure reports what each request costs the server the first time, and the median after that.
func (p *page) measure(ctx context.Context, results *table, requests []request) error {
	for _, r := range requests {
		var used []time.Duration
		for range 1 + repeats {
			one, err := cost(p.pid, func() (err error) {
				for path := range strings.FieldsSeq(r.paths) {
					err = errors.Join(err, p.ask(ctx, path, r.body, new(any)))
				}
				return err
			})
			if err != nil {
				return err
			}
			used = append(used, one)
		}
		slices.Sort(used[1:])
		results.add(r.row+": first; then", "%s; %s", short(used[0]), short(used[1+repeats/2]))
	}
	return nil
}
