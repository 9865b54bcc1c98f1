// Package opendata publishes a province's figures by commune and month, and fills an office's sheets for its notice
// board. Both hide small counts in the same way.
//
// # Why small counts stay hidden
//
// No exact count leaves the package. The only thing that is ever read is how many events one office recorded in one
// month, and it is at once replaced by its range: with a threshold of 5, that is 0 to 4 ("fewer than 5"), 5 to 9, 10 to
// 14, and so on. Everything else is computed from those ranges: percentages, the sums of merged communes, and whether a
// register is in use. There are no totals over communes or months, no backlogs, and no sums or averages. So there is no
// exact number to subtract from, and all data with the same ranges gives the same bytes. The thresholds are multiples
// of each other, so publishing again with other choices shows nothing finer than the smaller threshold's ranges.
//
// What remains are the relations between figures of one office and month, such as "resolved = in time + late". A total
// with two parts can rule out at most one value of a hidden part. That is why the pack names the figures that may be
// published (its key "public"), and why a test lets a solver attack exactly those.
//
// # The way of a publication
//
//	Source.table ──▶ table ──▶ CSV, datapackage.json, pages ──▶ one ZIP ──▶ Archive ──▶ Site
//
// The ZIP depends only on the table, the choice and the day. A preview is that ZIP, named by its digest. Publishing
// builds it again, and goes on only if the digest is the same. The bytes are then stored as records in the province's
// scope, so they are the same on all members and under later versions of the program.
package opendata
