package main

import (
	"context"
	"encoding/json"
	"io"
	"os"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/ml/accents"
	"github.com/vungxa/vungxa/node/ml/ocr"
	"github.com/vungxa/vungxa/node/ml/petition"
	"github.com/vungxa/vungxa/node/ml/procedure"
	"github.com/vungxa/vungxa/node/ml/suggest"
	"github.com/vungxa/vungxa/node/packs/procedures"
)

type aiProcedure struct{}

type suggestedProcedure struct {
	Code  string  `json:"code"`
	Score float64 `json:"score"`
	Name  string  `json:"name"`
	Why   string  `json:"why"`
}

// Run suggests three procedures for each line.
func (aiProcedure) Run(c *console) error {
	model, err := procedure.Shipped()
	if err != nil {
		return err
	}
	list, err := procedures.All()
	if err != nil {
		return err
	}
	names := map[string]string{}
	for p := range list.Each {
		names[p.Code] = p.Name
	}
	return c.answerLines(func(line string) (any, error) {
		best := []suggestedProcedure{}
		for _, s := range model.Suggest(line, 3) {
			best = append(best, suggestedProcedure{s.Value, s.Score, names[s.Value], c.text(s.Why)})
		}
		return map[string]any{"best": best}, nil
	})
}

type aiAccents struct{}

// Run restores the accents of each line.
func (aiAccents) Run(c *console) error {
	model, err := accents.Shipped()
	if err != nil {
		return err
	}
	return c.answerLines(func(line string) (any, error) { return model.Restore(line).Value, nil })
}

type aiPetition struct{}

// Run sorts each line by the shipped model.
func (aiPetition) Run(c *console) error {
	model, err := petition.Shipped()
	if err != nil {
		return err
	}
	return c.answerLines(func(line string) (any, error) {
		s := model.Suggest(line)
		return struct {
			Topic  string             `json:"topic"`
			Urgent bool               `json:"urgent"`
			Unit   string             `json:"unit"`
			Scores map[string]float64 `json:"scores"`
			Why    string             `json:"why"`
		}{s.Topic.Value, s.Urgent.Value, s.Unit.Value, map[string]float64{"topic": s.Topic.Score, "urgent": s.Urgent.Score, "unit": s.Unit.Score}, c.text(s.Topic.Why)}, nil
	})
}

type aiExtract struct {
	Pictures []string `arg:"" optional:"" type:"existingfile" help:"JPEG or PNG files to read instead of standard input." vi:"Các tệp JPEG hoặc PNG để đọc thay cho đầu vào chuẩn."`
}

// Run reads the fields of each line or picture.
func (a aiExtract) Run(ctx context.Context, c *console) error {
	if len(a.Pictures) == 0 {
		return c.answerLines(func(line string) (any, error) { return extracted(ctx, strings.ReplaceAll(line, `\n`, "\n"), nil) })
	}
	for _, path := range a.Pictures {
		picture, err := readPicture(path)
		if err != nil {
			return err
		}
		object, err := extracted(ctx, "", picture)
		if err == nil {
			err = json.NewEncoder(c.out).Encode(object)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func readPicture(path string) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	picture, err := io.ReadAll(io.LimitReader(file, ocr.MaxBytes+1))
	if err == nil && len(picture) == 0 {
		err = node.Errorf(node.Invalid, "Tệp %s rỗng.", "%s is empty", path)
	}
	return picture, err
}

func extracted(ctx context.Context, text string, picture []byte) (any, error) {
	paper, _, err := suggest.Paper(ctx, text, picture)
	fields, read, scores := map[string]string{}, map[string]string{}, map[string]float64{}
	for name, f := range paper.Fields {
		fields[name], read[name], scores[name] = f.Value, string(paper.Text[f.From:f.To]), f.Score
	}
	return map[string]any{"fields": fields, "read": read, "scores": scores}, err
}
