// Command apply-edits changes a copy of a library, without a diff that would contain lines of the library:
//
//	go run whitewater/cmd/apply-edits EDITS FOLDER
//
// The file EDITS has these lines. Line numbers start at 1, refer to the original file, and must ascend.
//
//	edit PATH SHA256      The following edits change this file, which must have this checksum.
//	create PATH           The following lines are a new file.
//	after LINE            Inserts the following lines after this line. 0 inserts them at the beginning.
//	replace FIRST [LAST]  Replaces these lines by the following lines, if there are any.
//	+TEXT                 A new line.
//
// Empty lines and lines that start with # are ignored. If an edit does not fit, no file is changed.
package main

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// A file whose new content is being assembled.
type file struct {
	path     string
	original []string
	// How many original lines have been copied or replaced.
	passed int
	// Whether an edit has said where new lines go.
	hasPlace bool
	content  []string
}

func main() {
	if len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: apply-edits EDITS FOLDER")
		os.Exit(2)
	}
	if err := apply(os.Args[1], os.Args[2]); err != nil {
		fmt.Fprintln(os.Stderr, "apply-edits:", err)
		os.Exit(1)
	}
}

func apply(edits, folder string) error {
	text, err := os.ReadFile(edits)
	if err != nil {
		return err
	}
	var files []*file
	for i, line := range strings.Split(string(text), "\n") {
		// Git on Windows can add a carriage return to each line.
		if files, err = follow(strings.TrimSuffix(line, "\r"), files, folder); err != nil {
			return fmt.Errorf("%s:%d: %w", edits, i+1, err)
		}
	}
	for _, f := range files {
		content := strings.Join(append(f.content, f.original[f.passed:]...), "")
		if err := os.WriteFile(filepath.Join(folder, f.path), []byte(content), 0o644); err != nil {
			return err
		}
	}
	return nil
}

// follow executes one line of the edits in memory. The last of the files is the current one.
func follow(line string, files []*file, folder string) ([]*file, error) {
	words := strings.Fields(line)
	switch {
	case len(words) == 0 || line[0] == '#':
		return files, nil
	case words[0] == "edit" && len(words) == 3, words[0] == "create" && len(words) == 2:
		for _, f := range files {
			if f.path == words[1] {
				return nil, fmt.Errorf("%s is named twice; keep its edits together", f.path)
			}
		}
		f, err := open(folder, words[1], strings.Join(words[2:], ""))
		return append(files, f), err
	case len(files) == 0:
		return nil, errors.New(`expected "edit PATH SHA256" or "create PATH"`)
	}
	f := files[len(files)-1]
	switch {
	case line[0] == '+' && f.hasPlace:
		f.content = append(f.content, line[1:]+"\n")
		return files, nil
	case words[0] == "after" && len(words) == 2:
		place := number(words[1])
		return files, f.replace(place+1, place)
	case words[0] == "replace" && (len(words) == 2 || len(words) == 3):
		first, last := number(words[1]), number(words[len(words)-1])
		if last < first {
			return nil, errors.New("line numbers must ascend")
		}
		return files, f.replace(first, last)
	}
	return nil, fmt.Errorf(`expected "after LINE" or "replace FIRST [LAST]", but found %q`, line)
}

// open reads a file of the library. An empty checksum means that the file is new.
func open(folder, path, checksum string) (*file, error) {
	if !filepath.IsLocal(path) {
		return nil, fmt.Errorf("%s is outside the folder of the library", path)
	}
	bytes, err := os.ReadFile(filepath.Join(folder, path))
	if checksum == "" {
		if err == nil {
			return nil, fmt.Errorf("%s exists already, so it can't be created", path)
		}
		return &file{path: path, hasPlace: true}, nil
	}
	if err != nil {
		return nil, err
	}
	if found := fmt.Sprintf("%x", sha256.Sum256(bytes)); found != checksum {
		return nil, fmt.Errorf("%s is not the file that these edits were written for: its SHA-256 is %s, and not %s. "+
			"Use the release that the edits name, or adapt their line numbers and the checksum", path, found, checksum)
	}
	lines := strings.SplitAfter(string(bytes), "\n")
	if lines[len(lines)-1] == "" {
		lines = lines[:len(lines)-1]
	}
	return &file{path: path, original: lines}, nil
}

// replace drops the original lines from `first` to `last`. There are none if `first` is the line after `last`.
func (f *file) replace(first, last int) error {
	if first <= f.passed || last > len(f.original) {
		return fmt.Errorf("line numbers must ascend, and be within the %d lines of %s", len(f.original), f.path)
	}
	f.content = append(f.content, f.original[f.passed:first-1]...)
	f.passed, f.hasPlace = last, true
	return nil
}

// number returns -1, which no edit accepts, if the word is not a number.
func number(word string) int {
	value, err := strconv.Atoi(word)
	if err != nil {
		return -1
	}
	return value
}
