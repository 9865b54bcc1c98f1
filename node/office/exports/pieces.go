package exports

import (
	"bufio"
	"context"
)

// Piece is one message in the stream of a job that produces a file: its progress, or the file's next bytes.
type Piece struct {
	Done  int    `json:"done,omitempty"`
	Total int    `json:"total,omitempty"`
	Data  []byte `json:"data,omitempty"`
}

type teller func(line any) error

func (tell teller) Write(b []byte) (int, error) { return len(b), tell(Piece{Data: b}) }

// Pieces returns a writer that passes its bytes to tell as [Piece] messages. The caller must flush it.
func Pieces(tell func(line any) error) *bufio.Writer {
	return bufio.NewWriterSize(teller(tell), 48<<10)
}

// Send is like Write, but streams the file and the progress to tell as [Piece] messages.
func (l List) Send(ctx context.Context, from Records, tell func(line any) error) (Written, error) {
	file := Pieces(tell)
	n, err := l.Write(ctx, from, file, func(done, total int) error { return tell(Piece{Done: done, Total: total}) })
	if err != nil {
		return n, err
	}
	return n, file.Flush()
}
