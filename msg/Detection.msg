# One object detected by a robot's camera.

string label                        # class name, as defined by the model
float32 confidence                  # 0 to 1
float32 x_min                       # [px] left edge in the image
float32 y_min                       # [px] upper edge in the image
float32 x_max                       # [px] right edge in the image
float32 y_max                       # [px] lower edge in the image
float32 distance                    # [m] distance ahead, along the floor; NaN: unknown
