package wire

// The coder of small segments: a predictor of bits and a range coder. On a few
// kilobytes of short columns it needs a third less than zstd with a dictionary,
// because it learns as it goes and sends no tables. It is slow (about a megabyte a
// second), so it is used up to mixedUnits only.
//
// The predictor mixes the guesses of several contexts in the logistic domain, as
// M. Mahoney's PAQ does ("Adaptive weighing of context models for lossless data
// compression", 2005). All of it is arithmetic on integers: every machine gets the
// same bits. FORMAT.md has it in steps.

const (
	contextsMax = 6
	inputs      = contextsMax + 1 // the last input is the match model
	tableBits   = 16
	maxCount    = 127
	learning    = 24
	firstWeight = 1 << 16 * 34 / 100
	weightSets  = 12
	firstGuess  = 1 << 31        // probability 1/2, count 0
	firstTrust  = 15 << 28       // that a match predicts correctly: 15/16
	matchBits   = 12             // size of the match hash table
	matchBytes  = 5              // shortest match
	matchMax    = 16             // bytes looked back
	oneHalf     = int32(1) << 11 // probability 1/2
)

// squashAt is the logistic function at -8 to 8 in halves, in 1/4096.
var squashAt = [33]int32{
	1, 2, 3, 6, 10, 16, 27, 45, 73, 120, 194, 310, 488, 747, 1101, 1546, 2047,
	2549, 2994, 3348, 3607, 3785, 3901, 3975, 4022, 4050, 4068, 4079, 4085, 4089, 4092, 4093, 4094,
}

// squash returns the probability, in 1/4096, for log-odds in 1/256.
func squash(d int32) int32 {
	switch {
	case d > 2047:
		return 4095
	case d < -2047:
		return 1
	}
	i, w := d>>7+16, d&127
	return (squashAt[i]*(128-w) + squashAt[i+1]*w + 64) >> 7
}

// stretch maps a probability in 1/4096 to log-odds in 1/256, for mixing predictions. It is the inverse of squash.
var stretch = func() (t [4096]int16) {
	next := int32(0)
	for x := int32(-2047); x <= 2047; x++ {
		for ; next <= squash(x); next++ {
			t[next] = int16(x)
		}
	}
	for ; next < 4096; next++ {
		t[next] = 2047
	}
	return t
}()

// rates are how far a slot's probability moves towards an observed bit, in 1/65536, indexed by the slot's count.
var rates = func() (t [maxCount + 1]int64) {
	for i := range t {
		t[i] = 10 * 65536 / int64(10*i+12)
	}
	return t
}()

// The kinds of input that the compression model predicts: bits of numbers or of texts.
const (
	ofNumbers = iota
	ofTexts
)

// predictor is the context-mixing model that predicts each bit for the range coder. It holds slots for each context (22
// bits of probability, 10 of count), the weights of the inputs, and the text seen so far.
type predictor struct {
	slots   [contextsMax][1 << tableBits]uint32
	weights [2][weightSets][inputs]int32
	trust   [matchMax]uint32 // how reliable a match is, by its length
	past    []byte
	seen    [1 << matchBits]int32 // positions in past, by the hash of the preceding bytes
	match   int                   // position in past of the byte that the match predicts
	length  int                   // length of the match; 0 if there is none
}

// unprimed returns an untrained predictor.
func unprimed() *predictor {
	p := &predictor{}
	for i := range p.slots {
		for j := range p.slots[i] {
			p.slots[i][j] = firstGuess
		}
	}
	for k := range p.weights {
		for j := range p.weights[k] {
			for i := range p.weights[k][j] {
				p.weights[k][j][i] = firstWeight
			}
		}
	}
	for i := range p.trust {
		p.trust[i] = firstTrust
	}
	return p
}

// primed is the predictor after training on the dictionary. It is only copied, never changed.
var primed = func() *predictor {
	p := unprimed()
	prime(p, dictionary)
	return p
}()

func prime(p *predictor, lines []string) {
	m := newMixWriter(p)
	for _, line := range lines {
		text := []byte(line)
		m.text(0, &text)
	}
}

func copyPrimed() *predictor {
	p := new(predictor)
	p.reset()
	return p
}

// reset returns the compression model to its state just after training on the dictionary.
func (p *predictor) reset() {
	past := append(p.past[:0], primed.past...)
	*p = *primed
	p.past = past
}

// question holds the compression model's prediction of one bit, and the slots and weights that learn then updates.
type question struct {
	slots   [inputs]*uint32
	evident [inputs]int32
	weights *[inputs]int32
	n       int
	expects int   // the bit that a match expects; -1: there is none
	guess   int32 // that the bit is 1, in 1/4096
}

// ask fills q with the probability that the next bit is 1, mixed from the predictions of the contexts. node identifies
// the bit within its value. The caller supplies q, to avoid an allocation for every bit. of is ofNumbers or ofTexts,
// and expects is the bit that a text match predicts, or -1.
func (p *predictor) ask(q *question, of int, contexts []uint32, node uint32, expects int) {
	q.n, q.expects = len(contexts), expects
	set := 0
	for i, c := range contexts { // Without a branch, the processor fetches all slots from memory at once.
		slot := &p.slots[i][scramble(c, node)>>(32-tableBits)]
		asked := int32(*slot&1023+1023) >> 10 // 1 if the slot's count is above zero, and else 0
		q.slots[i], q.evident[i] = slot, asked*int32(stretch[*slot>>20])
		set += int(asked)
	}
	if expects >= 0 {
		slot := &p.trust[min(p.length, matchMax-1)]
		q.slots[q.n], q.evident[q.n] = slot, int32(stretch[*slot>>20])*int32(2*expects-1)
		q.n++
		set = contextsMax + 1 + min(p.length/4, 4)
	}
	q.weights = &p.weights[of][set]
	sum := int64(0)
	for i := range q.n {
		sum += int64(q.evident[i]) * int64(q.weights[i])
	}
	q.guess = squash(int32(min(max(sum>>16, -2047), 2047)))
}

// learn updates the weights and slots with the actual bit.
func (q *question) learn(bit uint32) {
	miss := (int32(bit)<<12 - q.guess) * learning
	for i := range q.n {
		q.weights[i] += (q.evident[i]*miss + 1<<15) >> 16
		if i == q.n-1 && q.expects >= 0 {
			bit ^= uint32(1 - q.expects) // the match learns whether it was right
		}
		slot := q.slots[i]
		count, p := *slot&1023, int64(*slot>>10)
		p += (int64(bit)<<22 - p) * rates[count] >> 16
		*slot = uint32(min(p, 1<<22-1))<<10 | min(count+1, maxCount)
	}
}

// expects predicts bit number place of the current byte from an earlier occurrence of the recent text. It returns -1 if
// there is none, or if that disagrees with the byte's bits so far (node).
func (p *predictor) expects(node uint32, place int) int {
	if p.length == 0 {
		return -1
	}
	next := uint32(p.past[p.match]) | 256
	if next>>(place+1) != node {
		return -1
	}
	return int(next >> place & 1)
}

// saw appends a byte of text to the history, and extends the match or looks for a new one.
func (p *predictor) saw(b byte) {
	p.past = append(p.past, b)
	n := len(p.past)
	if p.length > 0 && p.past[p.match] == b {
		p.match++
		p.length++
	} else {
		p.length = 0
	}
	if n < matchBytes {
		return
	}
	h := uint32(0)
	for _, x := range p.past[n-matchBytes:] {
		h = scramble(h, uint32(x))
	}
	at := &p.seen[h>>(32-matchBits)]
	if p.length == 0 && *at > 0 {
		p.match, p.length = int(*at), p.alike(int(*at), n)
	}
	*at = int32(n)
}

// alike returns the length of the match that ends at positions a and b of the text history, or 0 if below matchBytes.
func (p *predictor) alike(a, b int) int {
	n := 0
	for n < matchMax && n < a && p.past[a-1-n] == p.past[b-1-n] {
		n++
	}
	if n < matchBytes {
		return 0
	}
	return n
}

func scramble(a, b uint32) uint32 {
	h := a*0x9E3779B1 ^ b*0x85EBCA6B
	h ^= h >> 15
	h *= 0xC2B2AE35
	return h ^ h>>13
}
