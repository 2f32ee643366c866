# SPDX-License-Identifier: GPL-3.0-or-later
#
# The table of speed-change.sh. Each line is a round: the number of the load, the three figures before the change, the three now; `names` has the
# names of the loads, one a line. The ratio and its range are those of Wilcoxon's signed ranks: the median of the means of all pairs of rounds, which
# a few rounds that were disturbed do not move. By chance the ratio lies outside its range 3 times in 1000.

function sort(list, n,    i, j, value) {
    for (i = 2; i <= n; i++) {
        value = list[i]
        for (j = i - 1; j > 0 && list[j] > value; j--) list[j + 1] = list[j]
        list[j + 1] = value
    }
}
function median(list, n) { return (list[int((n + 1) / 2)] + list[int(n / 2) + 1]) / 2 }
function row(load, f,    n, i, j, word, before, now, ratio, pairs, pair, outside, low, high, change) {
    for (i = 1; i <= count[load]; i++) {
        split(line[load, i], word, " ")
        if (word[1 + f] <= 0 || word[4 + f] <= 0) continue
        before[++n] = word[1 + f] + 0
        now[n] = word[4 + f] + 0
        ratio[n] = log(now[n] / before[n])
        for (j = 1; j <= n; j++) pair[++pairs] = (ratio[n] + ratio[j]) / 2
    }
    if (n == 0) return
    sort(before, n); sort(now, n); sort(pair, pairs)
    outside = int(n * (n + 1) / 4 - 3 * sqrt(n * (n + 1) * (2 * n + 1) / 24))
    if (outside < 0) outside = 0
    low = pair[1 + outside]
    high = pair[pairs - outside]
    change = (low <= 0 && high >= 0) ? "" : (low > 0) == (f == 1) ? "  faster" : "  slower"
    printf "%-16s %-23s %9.*f %9.*f %6.2f  %.2f to %.2f%s\n", f == 1 ? name[load + 1] : "", figure[f],
        f == 1 ? 0 : 2, median(before, n), f == 1 ? 0 : 2, median(now, n), exp(median(pair, pairs)), exp(low), exp(high), change
}
{ line[$1, ++count[$1]] = $0 }
END {
    loads = split(names, name, "\n")
    split("messages a second,p50 in ms,processor us a message", figure, ",")
    printf "%-16s %-23s %9s %9s %6s  %s\n", "", "", "before", "now", "ratio", "range"
    for (load = 0; load < loads; load++)
        for (f = 1; f <= 3; f++) row(load, f)
}
