// What the scene's shaders share. The renderer puts it before each of them. All colors are sRGB.

precision highp float;

layout(std140) uniform Eye {
    mat4 clip_from_world;
    // Then the scale of the racks, which is below 1 in a hall.
    vec4 position;
    // Then the device pixels in a logical one.
    vec4 right;
    vec4 up;
    // Half the picture's width and height, in device pixels.
    vec4 half_size;
    // The origin of the open node's drawer, then how much everything else is dimmed.
    vec4 drawer;
    // The sine and cosine of its yaw, half its width, and its length.
    vec4 drawer_shape;
} eye;

layout(std140) uniform Materials {
    // With the opacity of lines.
    vec4 color[MATERIALS];
    // The first component is METAL, TILE, FLAT, JOB or GOLD.
    vec4 finish[MATERIALS];
    // With premultiplied alpha, like every pixel.
    vec4 background;
    // The first component is 1 in the dark theme, and 0 in the light one. The rest is the color behind a transparent canvas.
    vec4 theme;
} paints;

int material_of(vec4 look) {
    return int(look.x * 255.0 + 0.5);
}

vec3 turned(vec4 turn, vec3 v) {
    return v + 2.0 * cross(turn.xyz, cross(turn.xyz, v) + turn.w * v);
}

// How far a point fades into the background because it is outside the open node.
float dimming(vec3 world) {
    if (eye.drawer.w == 0.0) return 0.0;
    vec3 offset = (world - eye.drawer.xyz) / eye.position.w;
    vec4 shape = eye.drawer_shape;
    float across = offset.x * shape.y - offset.z * shape.x;
    float along = offset.x * shape.x + offset.z * shape.y;
    bool is_inside = abs(across) < shape.z + 0.05 && abs(offset.y - 0.08) < 0.13 && along > 0.1 && along < shape.w + 0.1;
    return is_inside ? 0.0 : eye.drawer.w;
}

// Where a point is seen. Depth goes from 1 at the near plane to 0 at infinity, and uses the whole range of the buffer.
vec4 seen(vec3 world) {
    vec4 clip = eye.clip_from_world * vec4(world, 1.0);
    clip.z = 2.0 * clip.z - clip.w;
    return clip;
}
