package maelstrom

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
)

// The error codes of the protocol that these programs use.
const (
	Timeout            = 0
	NotSupported       = 10
	Crash              = 13
	KeyDoesNotExist    = 20
	PreconditionFailed = 22
)

// RPCError is an error in the answer to a request.
type RPCError struct {
	Code int
	Text string
}

func (e *RPCError) Error() string { return fmt.Sprintf("error %d: %s", e.Code, e.Text) }

// ErrorCode returns the code of an error: Timeout if there was no answer in time, and Crash for other errors of this
// program.
func ErrorCode(err error) int {
	var rpcError *RPCError
	switch {
	case errors.As(err, &rpcError):
		return rpcError.Code
	case errors.Is(err, context.DeadlineExceeded):
		return Timeout
	default:
		return Crash
	}
}

func errorIn(answer Message) error {
	var header Header
	if err := json.Unmarshal(answer.Body, &header); err != nil {
		return err
	}
	if header.Type == "error" {
		return &RPCError{Code: header.Code, Text: header.Text}
	}
	return nil
}
