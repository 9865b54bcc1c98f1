package route

import (
	"context"
	"encoding/json"
)

// Job runs a task for the command line. It receives its request as JSON, and may send lines of output while it works.
// ctx ends when the command is stopped.
type Job func(ctx context.Context, request json.RawMessage, send func(line any) error) (result any, err error)
