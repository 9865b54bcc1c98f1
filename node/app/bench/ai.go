package bench

import (
	"os"
	"runtime"
	"time"

	"github.com/vungxa/vungxa/node/ml/models"
)

// aiTasks each report a task's accuracy on data that its training never saw, and its speed.
var aiTasks = []func(now func() time.Time, report Report) error{aiProcedure, aiAccents, aiPetition, aiExtract, aiLate, aiAsk}

// AI measures every task of package ml on one core, and the memory that they need together.
func AI(now func() time.Time, report Report) error {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	memory := watch(os.Getpid())
	for _, task := range aiTasks {
		if err := task(now, report); err != nil {
			_ = memory.stop() // the task's error takes precedence
			return err
		}
	}
	report(Figure{Name: "ai_model_file", Value: float64(models.Size()) / 1e6, Unit: "MB", Budget: budget(models.MaxBytes / 1e6)})
	if memory.stop() != nil { // only Linux reports it; elsewhere, count what Go has taken from the system
		var stats runtime.MemStats
		runtime.ReadMemStats(&stats)
		memory.peak = float64(stats.Sys) / (1 << 20)
	}
	report(Figure{Name: "ai_memory_peak_with_models", Value: memory.peak + float64(models.Size())/(1<<20), Unit: "MiB", Budget: budget(64)})
	return nil
}
