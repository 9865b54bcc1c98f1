package downlink

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// pieceBytes of a file fit into one entry as base64.
const pieceBytes = 42_000

// ErrIncomplete says that some of a file's pieces are missing.
var ErrIncomplete = node.Errorf(node.Unavailable, "Biểu mẫu chưa về đủ; phần còn lại tới ở lần đồng bộ tới.",
	"the template hasn't arrived whole; the rest comes with the next sync")

// Files is a collection that holds small files, such as templates, in pieces. Unlike attachments, they travel with the
// records, by every kind of connection. Pieces are named by their file's [Digest], so each file travels only once.
type Files struct {
	fields.Collection
	Key   fields.Text `field:"Ma"`
	Piece fields.List `field:"Phan"` // base64, in chunks
}

// DeclareFiles describes a collection with the two fields of [Files].
func DeclareFiles(name, keeper string) Files { return fields.Declare[Files](name, keeper) }

// Digest returns the name of a content.
func Digest(content []byte) string { return fmt.Sprintf("%.10x", sha256.Sum256(content)) }

// Pieces returns the changes that store a file. Each needs a save of its own.
func (f Files) Pieces(content []byte) (all []engine.Change) {
	digest := Digest(content)
	for piece := range slices.Chunk(content, pieceBytes) {
		var chunks []string
		for chunk := range slices.Chunk(base64.StdEncoding.AppendEncode(nil, piece), schema.MaxText) {
			chunks = append(chunks, string(chunk))
		}
		key := fmt.Sprintf("%s/%d", digest, len(all))
		all = append(all, f.Put(key, f.Key.Set(key), f.Piece.Set(chunks)))
	}
	return all
}

// Getter is the part of the engine that reads one record.
type Getter interface {
	Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error)
}

// Read returns the file with a digest, or [ErrIncomplete]. It gives up beyond limit bytes.
func (f Files) Read(ctx context.Context, from Getter, scope crdt.Scope, digest string, limit int) ([]byte, error) {
	var content []byte
	for i := 0; Digest(content) != digest; i++ {
		v, err := from.Get(ctx, f.Name(), f.IDOf(scope, fmt.Sprintf("%s/%d", digest, i)))
		if node.CodeOf(err) == node.NotFound || len(content) > limit {
			return nil, ErrIncomplete
		}
		if err != nil {
			return nil, err
		}
		piece := strings.Join(f.Piece.Get(v.Values), "")
		if content, err = base64.StdEncoding.AppendDecode(content, []byte(piece)); err != nil {
			return nil, fmt.Errorf("read a piece of a file in %s: %w", f.Name(), err)
		}
	}
	return content, nil
}
