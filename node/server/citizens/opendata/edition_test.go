package opendata

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/server/citizens"
	. "github.com/vungxa/vungxa/node/testkit"
)

var frictionless = flag.String("frictionless", "", "the path of the program frictionless, to validate a package with")

const hostileName = `=1+1;@x "<script>alert(1)</script>`

// mixedEdition has a commune in every state.
func mixedEdition(t *testing.T) edition {
	october := time.Date(2026, 10, 1, 0, 0, 0, 0, Pack(t).Zone())
	behind, merged := reporting("Xã Chậm", "00002"), reporting("Xã Mới", "00005", "00006")
	behind.offices[0].completeUntil = october.AddDate(0, 0, 20)
	merged.offices[1], merged.former = office{code: "00006", closed: october}, []string{hostileName}
	communes := []commune{
		reporting(hostileName, "00001"), behind, {code: "00003", name: "Xã Im", offices: []office{{code: "00003"}}},
		reporting("Xã Vào Sau", "00004"), merged,
	}
	choice := FigureChoice{everyFigure(Pack(t)), "2026-09", "2026-10", 5}
	counts := map[string]int64{"dossiers.received": 143, "dossiers.in_time": 138, "dossiers.late": 1}
	return editionOf(Pack(t), choice, communes, func(office, month, figure string) int64 {
		if office == "00003" || office == "00004" && month < "2026-10" {
			return 0
		}
		return counts[figure]
	})
}

func TestUnknownIsNeverZeroAndIncompleteMonthsAreMarked(t *testing.T) {
	files := filesIn(Must(mixedEdition(t).zip()))
	var got []string
	for _, row := range readCSV([]byte(files[figuresFile])) {
		line := row["commune_code"] + " " + row["month"] + " " + row["status"]
		for _, name := range []string{"dossiers_received", "dossiers_late", "dossiers_on_time", "copies_received"} {
			line += " " + row[name+"_min"] + ".." + row[name+"_max"]
		}
		got = append(got, line)
	}
	Equal(t, "rows", strings.Join(got, "\n"), `00001 2026-09 complete 140..144 0..4 97..100 ..
00001 2026-10 complete 140..144 0..4 97..100 ..
00002 2026-09 complete 140..144 0..4 97..100 ..
00002 2026-10 incomplete 140.. .. .. ..
00003 2026-09 not_reported .. .. .. ..
00003 2026-10 not_reported .. .. .. ..
00004 2026-09 not_reported .. .. .. ..
00004 2026-10 complete 140..144 0..4 97..100 ..
00005 2026-09 incomplete 280.. .. .. ..
00005 2026-10 complete 280..288 0..8 97..100 ..`)

	var descriptor struct{ Coverage PublicationCoverage }
	Check(t, json.Unmarshal([]byte(files[descriptorFile]), &descriptor))
	Equal(t, "coverage", descriptor.Coverage, "{2026-09 2026-10 5 [00002 00004 00005] [00003]}")
	contains(t, "the descriptor", files[descriptorFile],
		"CC-BY-4.0", "Số việc mà xã tiếp nhận", `"created": "2026-11-23`)
	contains(t, "the index", files[indexFile], "1 xã, phường chưa có số liệu</h2><p>Xã Im.", "Thiếu 1 tháng")
	contains(t, "a commune's page", files["xa-00002-2026.html"],
		">140–144", ">dưới 5", ">97–100%", ">ít nhất 140 (chưa đủ)", ">chưa có số liệu")
}

func TestPercentageOfASmallBaseIsLeftOut(t *testing.T) {
	choice := FigureChoice{[]string{"dossiers.on_time"}, "2026-10", "2026-10", 5}
	e := editionOf(Pack(t), choice, []commune{reporting("A", "00001")}, func(_, _, figure string) int64 {
		return map[string]int64{"dossiers.received": 30, "dossiers.in_time": 4, "dossiers.late": 4}[figure]
	})
	Equal(t, "cell", e.rows[0].months[0].cells[0].text(e.figures[0]), "quá ít để tính")
}

func TestNamesStayText(t *testing.T) {
	for name, content := range filesIn(Must(mixedEdition(t).zip())) {
		if strings.HasSuffix(name, ".csv") {
			contains(t, name, content, `"'=1+1;'@x ""<script>`)
			if regexp.MustCompile(`(?m)(^|[,;])"?[=@]`).MatchString(content) {
				t.Errorf("a cell of %s begins like a formula", name)
			}
		} else if strings.Contains(content, "<script") {
			t.Errorf("%s has a script", name)
		}
	}
}

func TestOnlyPublicCountsOfUnrestrictedRegistersCanBeChosen(t *testing.T) {
	check := func(choice FigureChoice) error {
		_, err := choice.check(Pack(t), Start)
		return err
	}
	for _, id := range []string{
		"petitions.received", "letters.on_time", "tasks.late", "all.received", // restricted records count in them
		"dossiers.open", "dossiers.days", "copies.fees", "dossiers.refused", "quality.score", "nothing",
	} {
		Refused(t, id, check(FigureChoice{[]string{"dossiers.received", id}, "2026-10", "2026-10", 5}), node.Invalid)
	}
	good := []string{"dossiers.received"}
	for what, choice := range map[string]FigureChoice{
		"no figure":            {nil, "2026-10", "2026-10", 5},
		"a low threshold":      {good, "2026-10", "2026-10", 1},
		"an uneven threshold":  {good, "2026-10", "2026-10", 7},
		"the current month":    {good, "2026-10", "2026-11", 5},
		"reversed months":      {good, "2026-10", "2026-09", 5},
		"too early a month":    {good, "2021-10", "2026-10", 5},
		"a day, not one month": {good, "2026-10-01", "2026-10", 5},
	} {
		Refused(t, what, check(choice), node.Invalid)
	}
}

var link = regexp.MustCompile(`<a [^>]*href="([^":]+)"`)

func TestOnlyAPracticeServersPagesAreMarked(t *testing.T) {
	choice := FigureChoice{everyFigure(Pack(t)), "2026-09", "2026-10", 5}
	e := editionOf(Pack(t), choice, []commune{reporting("Xã A", "01290")}, func(_, _, _ string) int64 { return 9 })
	for practice, want := range map[bool]int{false: 0, true: 1} {
		e.practice = practice
		for _, page := range Must(e.pages(Must(e.dataPackage()))) {
			if got := strings.Count(string(page.content), citizens.PracticeMark.VI); got != want {
				t.Errorf("for practice: %t, %s says it %d times, want %d", practice, page.name, got, want)
			}
		}
	}
}

func TestPagesOfTheLargestProvinceAreSmallAndLinked(t *testing.T) {
	_, listed, _ := places.Members("79")
	Equal(t, "communes", len(listed), 168)
	var communes []commune
	for _, place := range listed {
		c := reporting(place.Name, place.Code)
		c.former, c.offices[0].completeUntil = []string{"Phường Nguyễn Thị Minh Khai"}, Start.AddDate(0, -6, 0)
		communes = append(communes, c)
	}
	choice := FigureChoice{everyFigure(Pack(t)), "2024-12", "2026-10", 5}
	if *frictionless != "" { // Five years take too long for every run.
		choice.From = "2021-11"
	}
	e := editionOf(Pack(t), choice, communes, func(_, _, _ string) int64 { return 12_345 })
	data := Must(e.dataPackage())
	pages, exists, heaviest := Must(e.pages(data)), map[string]bool{}, file{}
	for _, f := range append(data, pages...) {
		exists[f.name] = true
	}
	for i, page := range pages {
		if len(page.content) > len(heaviest.content) {
			heaviest = page
		}
		if i > 20 { // The other communes' pages are alike.
			continue
		}
		for _, match := range link.FindAllSubmatch(page.content, -1) {
			if !exists[string(match[1])] {
				t.Errorf("%s links to the missing %s", page.name, match[1])
			}
		}
	}
	t.Logf("%d pages; the largest is %s with %d bytes", len(pages), heaviest.name, len(heaviest.content))
	if len(heaviest.content) >= citizens.MaxPageBytes {
		t.Error("that is too large")
	}
	if *frictionless != "" {
		began := time.Now()
		content := Must(e.zip())
		t.Logf("the ZIP file has %d bytes, and took %v", len(content), time.Since(began))
		Check(t, validate(t, filesIn(content)))
	}
}

func validate(t *testing.T, files map[string]string) error {
	dir := t.TempDir()
	for _, name := range []string{descriptorFile, figuresFile, communesFile} {
		Check(t, os.WriteFile(filepath.Join(dir, name), []byte(files[name]), 0o600))
	}
	command := exec.CommandContext(t.Context(), *frictionless, "validate", descriptorFile)
	command.Dir = dir
	if said, err := command.CombinedOutput(); err != nil {
		return fmt.Errorf("frictionless: %w\n%s", err, said)
	}
	return nil
}
