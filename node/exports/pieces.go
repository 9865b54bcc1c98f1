package exports

import (
	"bufio"
	"context"
)

// Piece is a line of a job that makes a file: how far it is, or the file's next bytes.
type Piece struct {
	Done  int    `json:"done,omitempty"`
	Total int    `json:"total,omitempty"`
	Data  []byte `json:"data,omitempty"`
}

type teller func(line any) error

func (tell teller) Write(b []byte) (int, error) { return len(b), tell(Piece{Data: b}) }

// Pieces returns a writer whose bytes are told as pieces. It has to be flushed.
func Pieces(tell func(line any) error) *bufio.Writer {
	return bufio.NewWriterSize(teller(tell), 48<<10)
}

// Send is Write for whoever waits at the other end of a job.
func (l List) Send(ctx context.Context, from Records, tell func(line any) error) (Written, error) {
	file := Pieces(tell)
	n, err := l.Write(ctx, from, file, func(done, total int) error { return tell(Piece{Done: done, Total: total}) })
	if err != nil {
		return n, err
	}
	return n, file.Flush()
}
