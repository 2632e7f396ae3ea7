# What a robot saw on the lane to a roadmap node. Part of FloorNews.

uint32 node                         # roadmap node to which the lane is obstructed, or clear again
string what                         # camera class of the obstacle, or `something`; empty: the lane is clear
float32 age                         # [s] time since the observation
int32 start                         # neighboring node at which that lane starts; -1: any
