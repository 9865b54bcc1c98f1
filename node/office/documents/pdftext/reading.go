// Package pdftext supports the page in reading an incoming document from its PDF. The page parses the file. The node
// recognises the words of a scan, keeps the document's words for searching, and finds a file that is registered
// already.
//
// The distinct words are a field of the record, so erasure and the rules on who may see a record cover them. They are
// saved in the device's bulk log, which syncs after everything that officers save. The whole text stays on the machine
// that has read it (package filetext). So an open page of each machine reads, in the background, every PDF whose text
// that machine lacks, including those of documents that an earlier release has registered.
package pdftext

import (
	"context"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/ml/ocr"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/search"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/store"
)

var documents = fields.Declare[struct {
	fields.Collection
	Words   fields.Text `field:"NoiDungTep"`
	Main    fields.Text `field:"TepChinh"` // the hash of the first file, by which a duplicate is recognised
	Read    fields.List `field:"TepDaDoc"` // the hashes of the files that were read to the end
	Pending fields.Flag `field:"ChoDoc"`
}]("documents", "")

// maxTextBody has room for the text of 500 full pages.
const maxTextBody = 4 << 20

const filesField = fields.List("TepDinhKem")

// MainFile returns the hash of the file that an incoming document was read from. Other records have none.
func MainFile(collection string, values map[string]any) string {
	if collection != documents.Name() {
		return ""
	}
	return documents.Main.Get(values)
}

// Service answers from the records that the caller may see.
type Service struct {
	part.Env
	Store   *store.Store                    // for the whole texts
	HasFile func(attach.Hash) (bool, error) // reports whether an attachment is on this machine

	keeping  sync.Mutex              // held from reading a document's words until more are saved; guards what follows
	waiting  map[crdt.RecordID]int64 // when each document was made that has files to read, here or on their way
	counted  bool                    // Follow has looked at all documents
	revision uint64                  // of the register, as far as Follow has seen it
}

// Part returns what the feature adds to a node.
func (s *Service) Part() part.Part {
	return part.Part{Name: "reading", Loops: []loop.Loop{
		{Name: "reading.texts", Watch: []string{documents.Name()}, Delay: time.Minute, Run: s.Follow},
	}}
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	words := route.Post("/reading/words", schema.Write, "recognise-words",
		"The words of a scanned page, with their places. Nothing is saved.")
	words.MaxFileBytes, words.Slow = ocr.MaxBytes, true
	keep := route.Put("/reading/documents/{id}", schema.Write, "keep-document-text",
		"Make an incoming document searchable by the text of one of its files.")
	keep.MaxBodyBytes = maxTextBody
	return route.Group(route.TagDocuments, route.Office,
		route.New(words, s.words),
		route.New(route.Get("/reading/files/{hash}", schema.Read, "registered-file",
			"The incoming document that was read from a file, if there is one."), s.registered),
		route.New(route.Get("/reading/documents", schema.Write, "unread-documents",
			"Some incoming documents whose files wait to be read for searching."), s.pending),
		route.New(route.Get("/reading/documents/{id}", schema.Read, "unread-files",
			"The PDFs of an incoming document that can't be searched yet."), s.unread),
		route.New(keep, s.keep),
	)
}

type pictureInput struct {
	Body struct {
		Picture []byte `json:"picture" doc:"A JPEG or PNG file of at most 12 MB and 13 megapixels."`
	}
}

// ScannedWords are the words of a picture.
type ScannedWords struct {
	Words []ocr.PlacedWord `json:"words" nullable:"false"`
}

func (s *Service) words(ctx context.Context, _ route.Caller, in *pictureInput) (ScannedWords, error) {
	if err := ml.Extract.Require(s.Unfiltered); err != nil {
		return ScannedWords{}, err
	}
	page, err := ocr.Read(ctx, in.Body.Picture)
	if err != nil {
		return ScannedWords{}, err
	}
	return ScannedWords{page.Words()}, nil
}

type fileInput struct {
	Hash string `path:"hash" pattern:"^[0-9a-f]{64}$" doc:"SHA-256 of the file."`
}

// RegisteredFile names the document that was read from a file.
type RegisteredFile struct {
	ID string `json:"id" doc:"Empty if there is none."`
}

func (s *Service) registered(ctx context.Context, caller route.Caller, in *fileInput) (RegisteredFile, error) {
	filter := search.Filter{Field: string(documents.Main), Op: search.Equal, Value: in.Hash}
	query := engine.Query{Collection: documents.Name(), Filters: []search.Filter{filter}, Limit: 1}
	page, err := caller.Records.Search(ctx, query)
	if err != nil || len(page.Items) == 0 {
		return RegisteredFile{}, err
	}
	return RegisteredFile{page.Items[0].ID.String()}, nil
}
