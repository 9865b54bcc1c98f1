// Package client sends the rows of an import to a running node, through the control endpoint that package api provides
// for the command line. A [Door] is that endpoint's address and secret. They come from a file that the daemon writes,
// which only the user who runs the node can read.
package client

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/api"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/imports/importsapi"
	"github.com/vungxa/vungxa/node/records/schema"
)

// maxAnswer limits a response's size in bytes. The response to 50 rows takes a few thousand.
const maxAnswer = 8 << 20

// timeout limits the time for one batch, including making it durable.
const timeout = 2 * time.Minute

// Config configures a Sink. Page and Secret come from the daemon's control file.
type Config struct {
	Page       string // address of the node's page
	Secret     string
	Collection *schema.Collection
	Dry        bool   // dry run: the node only reports what it would do
	English    bool   // the node's errors are in English, not Vietnamese
	Overwrite  bool   // the node holds no row back
	Grant      string // see [Door]
}

// Sink is an imports.Sink that sends its rows to a running node.
type Sink struct {
	Config
	target string
	http   *http.Client
}

// New returns a Sink. It doesn't connect yet.
func New(cfg Config) (*Sink, error) {
	target, err := url.JoinPath(cfg.Page, "api/v0/import", url.PathEscape(cfg.Collection.ID))
	if err != nil {
		return nil, fmt.Errorf("the running node's address: %w", err)
	}
	return &Sink{Config: cfg, target: target, http: &http.Client{
		Timeout:   timeout,
		Transport: &http.Transport{}, // no proxy: the secret goes to this machine only
		CheckRedirect: func(*http.Request, []*http.Request) error {
			return http.ErrUseLastResponse
		},
	}}, nil
}

// Close closes idle connections.
func (s *Sink) Close() { s.http.CloseIdleConnections() }

// Upsert sends a batch of rows to the running node, which creates or updates their records, and returns the outcomes.
func (s *Sink) Upsert(ctx context.Context, rows []imports.Row) ([]imports.Outcome, error) {
	body, err := json.Marshal(s.body(rows))
	if err != nil {
		return nil, fmt.Errorf("write the rows as JSON: %w", err)
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, s.target, bytes.NewReader(body))
	if err != nil {
		return nil, fmt.Errorf("ask the running node: %w", err)
	}
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Authorization", "Bearer "+s.Secret)
	r.Header.Set(api.GrantHeader, s.Grant)
	r.Header.Set("Accept-Language", "vi")
	if s.English {
		r.Header.Set("Accept-Language", "en")
	}
	resp, err := s.http.Do(r)
	if err != nil {
		return nil, node.Errorf(node.Unavailable,
			"Chương trình đang chạy không trả lời: %w. Nếu nó đã dừng đột ngột, hãy khởi động lại rồi nhập lại.",
			"the running node does not answer: %w; if it ended suddenly, start it and import again", err)
	}
	defer resp.Body.Close()
	answer, err := io.ReadAll(io.LimitReader(resp.Body, maxAnswer))
	if err != nil {
		return nil, fmt.Errorf("read the node's answer: %w", err)
	}
	if resp.StatusCode != http.StatusOK {
		return nil, refused(resp.StatusCode, answer)
	}
	return s.outcomes(answer)
}

func (s *Sink) body(rows []imports.Row) importsapi.ImportBody {
	b := importsapi.ImportBody{Rows: make([]importsapi.ImportRow, len(rows)), DryRun: s.Dry, Overwrite: s.Overwrite}
	for i, row := range rows {
		values := make(map[string]any, len(row.Values))
		for name, v := range row.Values {
			if f, ok := s.Collection.Field(name); ok {
				v = f.Present(v)
			}
			values[name] = v
		}
		b.Rows[i] = importsapi.ImportRow{
			Number: row.Number, Key: row.Key, Values: values, Defaults: row.Defaults, Mark: row.Mark,
			FormerKeys: row.FormerKeys,
		}
	}
	return b
}

// refused converts a problem response into an error, whose message is in the requested language.
func refused(status int, answer []byte) error {
	var p api.Problem
	if err := json.Unmarshal(answer, &p); err != nil || p.Code == "" {
		return node.Errorf(node.Unavailable,
			"Ở địa chỉ của chương trình đang chạy có thứ khác trả lời (HTTP %d). Hãy khởi động lại chương trình rồi nhập lại.",
			"something else answers at the running node's address (HTTP %d); start the node again and import again", status)
	}
	return problem(p)
}

func problem(p api.Problem) error {
	e := &node.Error{Code: node.Code(p.Code), Message: node.Text{VI: p.Detail, EN: p.Detail}}
	for _, item := range p.Errors {
		e.Fields = append(e.Fields, node.FieldError{Field: item.Location, Message: node.Text{VI: item.Message, EN: item.Message}})
	}
	return e
}

var states = map[string]imports.State{"created": imports.Created, "changed": imports.Changed, "unchanged": imports.Unchanged}

func (s *Sink) outcomes(answer []byte) ([]imports.Outcome, error) {
	var told importsapi.ImportOutcomes
	if err := json.Unmarshal(answer, &told); err != nil {
		return nil, fmt.Errorf("read the node's answer: %w", err)
	}
	out := make([]imports.Outcome, len(told.Outcomes))
	for i, o := range told.Outcomes {
		if o.Held {
			out[i] = imports.Outcome{State: imports.Held, Concerns: o.Concerns}
			continue
		}
		if o.Refusal != nil {
			out[i] = imports.Outcome{State: imports.Refused, Reason: node.Text(*o.Refusal), Fields: o.Fields}
			continue
		}
		state, known := states[o.Result]
		if !known {
			return nil, fmt.Errorf("row %d: the node answers %q; it is of another version", o.Number, o.Result)
		}
		out[i] = imports.Outcome{State: state, Flags: s.flags(o.Flags), Concerns: o.Concerns, Deleted: o.Deleted}
	}
	return out, nil
}

// flags returns the collection's checks with the given IDs.
func (s *Sink) flags(ids []string) []schema.Flag {
	var out []schema.Flag
	for _, id := range ids {
		f := schema.Flag{Check: id}
		for i := range s.Collection.Checks {
			if k := &s.Collection.Checks[i]; k.ID == id {
				f.Message, f.Fields = k.Message, k.Fields()
			}
		}
		out = append(out, f)
	}
	return out
}
