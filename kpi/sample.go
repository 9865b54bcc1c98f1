package kpi

// Sample returns the i-th synthetic fact for benchmarks, here and in `vungxa bench kpi`. It is deterministic in i and
// now. Facts are received in the 180 days before now, and four in five are resolved within 30 days. They are due 5 to
// 35 days after receipt, to the millisecond, so that none share a moment in the queue, which is the worst case.
func Sample(group string, i int, now Instant) Fact {
	h := scatter(uint64(i))
	part := func(shift, below uint64) int64 { return int64(h >> shift % below) }
	received := now.ms - part(0, 180*dayMS)
	f := Fact{Group: group, Received: At(received), Due: At(received + 5*dayMS + part(8, 30*dayMS))}
	if resolved := received + part(16, 30*dayMS); part(40, 5) > 0 && resolved <= now.ms {
		f.Resolved = At(resolved)
	}
	return f
}

// scatter hashes x with the finaliser of SplitMix64 (Steele, Lea and Flood, 2014).
func scatter(x uint64) uint64 {
	x += 0x9e3779b97f4a7c15
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
