package questions

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/records/schema"
)

var (
	questionsFile  = flag.String("questions", "testdata/leaders.tsv", "questions; those without a label are printed")
	questionsSeed  = flag.Uint64("questions.seed", 1, "the seed of the generated questions; 0 draws one")
	questionsCount = flag.Int("questions.count", 40, "generated questions for each level")
)

// leaders returns those who ask: a chairman, Cao Bằng's and the centre's administrators, and two viewers of figures.
func leaders() map[string]*Leader {
	units := func(of string) map[string]string {
		names := map[string]string{}
		_, members, _ := places.Members(of)
		for _, m := range members {
			names[m.Code] = m.Name
		}
		return names
	}
	communes := units("04")
	communes["99999"] = "Xã Tân Lập"
	all := []schema.Right{schema.Figures, schema.Read, schema.SeeResidents, schema.Manage}
	return map[string]*Leader{
		"@commune":  {Level: Commune, Rights: all[:3], Home: "Xã Bảo Lâm"},
		"@party":    {Level: Commune, Rights: all[:1], Home: "Xã Bảo Lâm"},
		"@province": {Level: Province, Rights: all, Home: "Tỉnh Cao Bằng", Units: communes},
		"@viewer":   {Level: Province, Rights: all[:1], Home: "Tỉnh Cao Bằng", Units: communes},
		"@centre":   {Level: Centre, Rights: all, Units: units(places.Country.Code)},
	}
}

// labelOf writes an answer as the file of questions does.
func labelOf(l *Leader, all []ml.Suggestion[Reading]) string {
	if len(all) > 0 && all[0].Value.Refusal != "" {
		return "refuse " + all[0].Value.Refusal
	}
	if len(all) == 0 || all[0].Score < Sure {
		return "unsure"
	}
	r, said := all[0].Value, all[0].Why.EN
	label := r.Figure
	add := func(applies bool, text string) {
		if applies {
			label += text
		}
	}
	add(r.Page != "", "page "+r.Page)
	add(r.Collection != "", "list "+r.Collection)
	add(r.By != "", " "+r.By)
	add(r.Key != "", "="+r.Key)
	add(r.Figure != "" && (strings.Contains(said, "by commune") || strings.Contains(said, "by province")), " commune")
	add(strings.Contains(said, "where it changed"), " why")
	add(r.Commune != "", " in "+l.Units[r.Commune])
	if r.Period != nil {
		label += strings.ReplaceAll(fmt.Sprintf(" %s..%s", r.Period.From, r.Period.To), "2026-", "")
	}
	return label
}

func TestLeadersQuestionsLeadToTheirAnswers(t *testing.T) {
	file, err := os.ReadFile(*questionsFile)
	if err != nil {
		t.Fatal(err)
	}
	o, askers := office(t), leaders()
	o.Now, o.Leader = time.Date(2026, 11, 18, 5, 0, 0, 0, time.UTC), askers["@commune"]
	for line := range strings.Lines(string(file)) {
		question, want, labelled := strings.Cut(strings.TrimSpace(line), "\t")
		switch {
		case question == "" || question[0] == '#':
		case askers[question] != nil:
			o.Leader = askers[question]
		case !labelled:
			got := o.Read(question)
			fmt.Printf("%s\t%s\t%s\n", question, labelOf(o.Leader, got), explanations(got))
		default:
			for _, typed := range []string{question, fold.Text(question)} {
				if got := o.Read(typed); labelOf(o.Leader, got) != want {
					t.Errorf("%s: got %s (%s); want %s", typed, labelOf(o.Leader, got), explanations(got), want)
					break
				}
			}
		}
	}
}

func explanations(all []ml.Suggestion[Reading]) string {
	var said []string
	for _, r := range all {
		said = append(said, r.Why.VI)
	}
	return strings.Join(said, " / ")
}

func TestVocabularyNamesOnlyWhatExists(t *testing.T) {
	o := office(t)
	isFigure := func(name string) bool {
		return slices.ContainsFunc(o.Pack.Figures, func(f *schema.Figure) bool {
			return strings.Contains("."+f.ID+".", "."+name+".")
		})
	}
	kinds := map[string]string{}
	for _, d := range vocabulary() {
		exists := true
		switch d.kind {
		case bySector:
			exists = slices.Contains(o.Sectors, d.value)
		case "page", "topic":
			exists = pages[d.value].vi != "" || refusals[d.value].VI != ""
		case "figure":
			exists = isFigure(d.value)
		case "with":
			exists = answers[d.value] != "" || isFigure(d.value) || o.Pack.CodeLists[d.value] != nil ||
				splitWords[strings.TrimPrefix(d.value, "by-")].VI != "" || d.value == "above" || d.value == "centre"
		}
		phrase := strings.Join(d.spelled, " ")
		clashes := kinds[phrase] != "" && kinds[phrase] != d.kind && (d.kind != "with" || kinds[phrase] == "filler")
		if kinds[phrase] = d.kind; !exists || clashes || len(d.spelled) > maxPhrase {
			t.Errorf("%q can't mean %s %s", phrase, d.kind, d.value)
		}
	}
}

func FuzzViewerGetsNoListAndNoOfficer(f *testing.F) {
	o := office(f)
	o.Leader = leaders()["@party"]
	for _, seed := range []string{"hồ sơ quá hạn của Lò Thị Lan", "việc của chị Lan", "ai trễ", "phản ánh khẩn", "%"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, question string) {
		for _, r := range o.Read(question) {
			if r.Value.Collection != "" || r.Value.By == "officer" || strings.Contains(r.Why.VI, "Thị Lan") {
				t.Errorf("got %+v", r)
			}
		}
	})
}

// Without accents, "tháng sáu" (June) would be "tháng sau" (next month).
func TestMonthsInWordsNeedTheirAccents(t *testing.T) {
	for typed, want := range map[string]string{
		"tháng sáu": "tháng 6", "tháng mười một?": "tháng 11?", "thang sau": "thang sau",
	} {
		if got := writeOut(typed); got != want {
			t.Errorf("%q becomes %q; want %q", typed, got, want)
		}
	}
}
