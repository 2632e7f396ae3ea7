# The time that robots lost for one cause at one place.
string cause                        # cause of the stops; empty: all causes
string place                        # name of the place or node; empty: all places
float64 x                           # [m] position of one of the stops, in the map frame; NaN: none
float64 y                           # [m] in the map frame; NaN: none
uint64 stops                        # number of stops that began in the time range
uint64 lost_ms                      # [ms] time lost within the time range
