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
} eye;

layout(std140) uniform Paints {
    // With the opacity of lines.
    vec4 color[MATERIALS];
    // The first component is METAL, TILE, FLAT, JOB or GOLD.
    vec4 finish[MATERIALS];
    // With premultiplied alpha, like every pixel.
    vec4 background;
    // The first component is 1 in the dark theme, and 0 in the light one.
    vec4 theme;
} paints;

int material_of(vec4 look) {
    return int(look.x * 255.0 + 0.5);
}

vec3 turned(vec4 turn, vec3 v) {
    return v + 2.0 * cross(turn.xyz, cross(turn.xyz, v) + turn.w * v);
}

// Where a point is seen. Depth goes from 1 at the near plane to 0 at infinity, and uses the whole range of the buffer.
vec4 seen(vec3 world) {
    vec4 clip = eye.clip_from_world * vec4(world, 1.0);
    clip.z = 2.0 * clip.z - clip.w;
    return clip;
}
