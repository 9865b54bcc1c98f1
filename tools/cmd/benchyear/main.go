// Benchyear fills the largest province with records, and measures at each size what must not grow with them.
//
// The server is a real process, and its 168 offices deliver each record as a save of its own, through real sync
// sessions (package loadgen). Afterwards a centre gets the sums of 34 provinces. Times are the server's processor time,
// which hardly depends on what else the machine does. It needs Linux. `make province-year` runs it, in some 35 minutes.
//
// Memory includes caches, which are sized by the machine's memory. The store's disk space includes 170 MB that don't
// grow: the ballast and the write-ahead log. The run is too short to collect checkpoints.
//
// The centre gets the same sums by day from every province, and nothing by commune. It has sent all provinces twelve
// directives, twelve rules and twelve requests for a form with 200 numbers, and has all the answers. A page's time adds
// up its main requests.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/storage/store"
)

func main() {
	if code, asked := store.Probe(); asked {
		os.Exit(code)
	}
	program := flag.String("program", "bin/vungxa", "the program to measure")
	sizes := flag.String("records", "100000,1000000", "the sizes to measure at, in ascending order")
	parent := flag.String("dir", os.TempDir(), "a directory on the disk to measure, with 8 GB for a million records")
	keep := flag.Bool("keep", false, "keep the data directories")
	docs := flag.String("docs", "", "the manual's directory, to put the sizing table into; it needs two sizes")
	flag.Parse()
	if err := run(*program, *sizes, *parent, *docs, *keep); err != nil {
		fmt.Fprintln(os.Stderr, "benchyear:", err)
		os.Exit(1)
	}
}

func run(program, sizeList, parent, docs string, keep bool) error {
	sizes, err := parseSizes(sizeList)
	if err != nil {
		return err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	dir, err := os.MkdirTemp(parent, "vungxa-year-")
	if err != nil {
		return err
	}
	province, centre := &table{}, &table{}
	y, err := measureProvince(ctx, program, dir, sizes, province)
	fmt.Println(province)
	if err == nil && len(sizes) > 1 {
		sizing := y.growth.sizing()
		fmt.Println(sizing)
		if docs != "" {
			err = sizing.replaceIn(docs, "province/growing.md")
		}
	}
	if err == nil {
		err = measureCentre(ctx, program, dir, y.sums, centre)
		fmt.Println(centre)
	}
	if err != nil {
		return fmt.Errorf("%w (the data and the servers' logs are in %s)", err, dir)
	}
	if keep {
		fmt.Println("The data are in", dir)
		return nil
	}
	return os.RemoveAll(dir)
}

func parseSizes(list string) (sizes []int, err error) {
	last := 0
	for word := range strings.SplitSeq(list, ",") {
		size, err := strconv.Atoi(word)
		if err != nil || size <= last {
			return nil, errors.New("-records takes ascending numbers, such as 100000,1000000")
		}
		sizes, last = append(sizes, size), size
	}
	return sizes, nil
}

// table collects the results, and prints them as Markdown for the docs. Its first row is the heading.
type table struct{ rows [][]string }

// add puts a value into the next column of a row, and shows it at once, since a run takes long.
func (t *table) add(row, format string, args ...any) {
	value := fmt.Sprintf(format, args...)
	fmt.Fprintf(os.Stderr, "%s  %s: %s\n", time.Now().Format(time.TimeOnly), row, value)
	i := slices.IndexFunc(t.rows, func(cells []string) bool { return cells[0] == row })
	if i < 0 {
		i, t.rows = len(t.rows), append(t.rows, []string{row})
	}
	t.rows[i] = append(t.rows[i], value)
}

func (t *table) String() string {
	var b strings.Builder
	for i, cells := range t.rows {
		fmt.Fprintln(&b, "|", strings.Join(cells, " | "), "|")
		if i == 0 {
			fmt.Fprintln(&b, "|"+strings.Repeat("---|", len(cells)))
		}
	}
	return b.String()
}

// short writes a duration with two or three digits.
func short(d time.Duration) string {
	switch ms := d.Seconds() * 1000; {
	case ms < 10:
		return fmt.Sprintf("%.2f ms", ms)
	case ms < 1000:
		return fmt.Sprintf("%.0f ms", ms)
	case d >= 2*time.Minute:
		return fmt.Sprintf("%.0f minutes", d.Minutes())
	}
	return fmt.Sprintf("%.1f s", d.Seconds())
}
