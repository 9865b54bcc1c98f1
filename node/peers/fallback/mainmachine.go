package fallback

// MainMachine describes a PC's situation while its office's main machine is away.
type MainMachine struct {
	Locked      bool     `json:"locked" doc:"The main machine is on, and waits to be unlocked."`
	Sending     string   `json:"sending" enum:"waiting,calling,direct,closed,none" doc:"How saves get to the province."`
	RecordsOnly bool     `json:"records_only" doc:"The office is metered, so files wait for the main machine."`
	Hours       []string `json:"hours,omitempty" nullable:"false" doc:"When the office may call, as 22:00-05:30."`
}

// The values of MainMachine.Sending.
const (
	SendingWaiting = "waiting" // this PC will call the province if the main machine stays away
	SendingCalling = "calling" // it calls, and has no connection yet
	SendingDirect  = "direct"  // it is connected to the province
	SendingClosed  = "closed"  // it is outside the office's hours
	SendingNone    = "none"    // it knows of no server that it could call
)
