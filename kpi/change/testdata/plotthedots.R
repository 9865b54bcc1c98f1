# Writes plotthedots.csv with the functions of NHSRplotthedots (MIT), commit 050b07d. It needs dplyr.
# Usage, in this directory: Rscript plotthedots.R CHECKOUT
# Each hospital with all 36 months is charted in three windows of 13, with the limits fixed after 12.
library(dplyr)
for (file in c("ptd_spc_standard.R", "ptd_calculate_point_type.R")) source(file.path(commandArgs(TRUE), "R", file))
options <- list(value_field = "share", date_field = "month", facet_field = "unit", fix_after_n_points = 12,
                screen_outliers = TRUE)
all <- read.csv("../../testdata/nhs-ae-type1.csv") %>% filter(n() == 36, .by = unit) %>%
  mutate(share = late / cases, rebase = 0)
months <- sort(unique(all$month))
lapply(c(13, 21, 34), function(end) {
  ptd_spc_standard(filter(all, month %in% months[(end - 12):end]), options) %>%
    summarise(end = end, low = round(last(lpl), 10), high = round(last(upl), 10),
              outside = last(outside_limits * relative_to_mean),
              shift = last(ptd_seven_point_one_side_mean(relative_to_mean) * relative_to_mean),
              trend = last(ptd_seven_point_trend(y)), .by = f)
}) %>% bind_rows() %>% write.csv("plotthedots.csv", row.names = FALSE, quote = FALSE)
